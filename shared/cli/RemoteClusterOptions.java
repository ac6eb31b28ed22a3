package cli;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/**
 * The options that Maelstrom inherits from Jepsen for clusters of remote machines. They are accepted, so that a pasted
 * command line works, and have no effect.
 */
final class RemoteClusterOptions {
    private static final CommandSpec SPEC = CommandSpec.forAnnotatedObject(new RemoteClusterOptions());

    @Option(names = "--username", hidden = true)
    private String username;

    @Option(names = "--password", hidden = true)
    private String password;

    @Option(names = "--ssh-private-key", hidden = true)
    private String privateKey;

    @Option(names = "--strict-host-key-checking", hidden = true)
    private boolean checksHostKeys;

    @Option(names = "--no-ssh", hidden = true)
    private boolean avoidsSsh;

    @Option(names = "--leave-db-running", hidden = true)
    private boolean leavesDbRunning;

    @Option(names = "--logging-json", hidden = true)
    private boolean logsJson;

    /** Returns a note that names those of these options that the command line has. */
    static Optional<String> note(ParseResult command) {
        List<String> ignored = command.matchedOptions().stream()
                .map(OptionSpec::longestName)
                .filter(name -> SPEC.findOption(name) != null)
                .toList();
        if (ignored.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("ignoring " + String.join(", ", ignored)
                + ": Jepsen's options for remote machines and for its own log have no effect here");
    }
}
