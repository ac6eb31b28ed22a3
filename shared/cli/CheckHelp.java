package cli;

import static java.util.stream.Collectors.joining;

import bench.support.Shell;
import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lays out {@code check --help}: one screen for a learner, and then the other options by purpose. Picocli's own groups
 * cannot do that, because they would have to cut across the mixins that {@code check} shares with other verbs.
 */
final class CheckHelp {
    private static final String EXAMPLES = """

        Examples:
          ./jbang check src/Stage3c.java
          ./jbang check src/Stage3c.java --seed 7 --trace
          ./jbang check src/Stage3c.java --seeds 200 --faults all

        """;

    private static final List<Group> GROUPS = List.of(
            new Group("Common options", "--seed --trace --report --play"),
            new Group(
                    "More runs and faults",
                    "--seeds --faults --nemesis --nemesis-interval --stress --search --time --schedule --test-count"
                            + " --all-runs"),
            new Group(
                    "The cluster and its clients",
                    "--workload --node-count --concurrency --rate --time-limit --latency --latency-dist --topology"
                            + " --service-time --key-count --max-txn-length --max-writes-per-key --commit-interval"
                            + " --wire --client"),
            new Group(
                    "What fails a run", "--official --strict --availability --consistency-models --limit --disk-quota"),
            new Group("After a failure", "--save-test --debug --debug-port --no-story --sandbox"),
            new Group("Output", "--verbose --json --history --text --help"),
            new Group(
                    "Real processes and other languages",
                    "--processes --bin --bin-arg --jobs --store --log-stderr --log-net-send --log-net-recv --nodes"
                            + " --node --nodes-file"));

    private record Group(String heading, List<String> names) {
        Group(String heading, String names) {
            this(heading, List.of(names.split(" ")));
        }

        String render(Help help) {
            List<OptionSpec> options =
                    names.stream().map(help.commandSpec()::findOption).toList();
            Help.Layout layout = help.createDefaultLayout(options, List.of(), help.colorScheme());
            layout.addOptions(options, help.parameterLabelRenderer());
            return help.createHeading("%n%s:%n", heading) + layout;
        }
    }

    private CheckHelp() {}

    static void install(CommandSpec check) {
        var sections = check.usageMessage().sectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_PARAMETER_LIST, CheckHelp::examplesAndArgument);
        sections.put(
                UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                help -> GROUPS.stream().map(group -> group.render(help)).collect(joining()));
    }

    private static String examplesAndArgument(Help help) {
        String argument = help.commandSpec().positionalParameters().getFirst().description()[0];
        return help.createHeading(
                EXAMPLES.replace("./jbang", Shell.jbang()).replace("\n", "%n") + "STAGE|FILE: %s%n", argument);
    }
}
