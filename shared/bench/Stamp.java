package bench;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Says where kept measurements come from.
 *
 * @param commit as from {@link #commit}
 * @param command that measures them again
 */
public record Stamp(String commit, String command) {
    private static final List<String> MEASURED = List.of("shared", "challenges/*.java", "tests/gallery/nodes");

    /** Data under the fields of their stamp. */
    record Stamped(
            @JsonUnwrapped Stamp stamp, @JsonUnwrapped Object data) {}

    /**
     * @param root the clone's top folder
     * @param verb as it was typed
     */
    static Stamp of(Path root, CommandSpec verb) {
        var words = verb.commandLine().getParseResult().originalArgs().stream()
                .map(Shell::quoted)
                .toList();
        return new Stamp(commit(root), "./jbang " + String.join(" ", words));
    }

    /**
     * The last change to the nodes, or to what runs and judges them.
     *
     * @param root the clone's top folder
     * @return null where git does not know
     */
    public static String commit(Path root) {
        var command = new ArrayList<>(List.of("git", "log", "-1", "--format=%h", "--abbrev=10", "--"));
        command.addAll(MEASURED);
        try {
            var git = new ProcessBuilder(command)
                    .directory(root.toAbsolutePath().toFile())
                    .redirectError(Redirect.DISCARD)
                    .start();
            try (var lines = git.inputReader()) {
                return lines.readLine();
            }
        } catch (IOException e) {
            return null; // there is no git
        }
    }

    /**
     * The first line of what a page shows of a console.
     *
     * @param text the file that {@code --text} names: a reader wants to see the lines, and not to keep them
     */
    String prompt(Path text) {
        var typed = command.replace(" --text " + Shell.quoted(text.toString()), "")
                .replace(" " + Shell.quoted("--text=" + text), "");
        return "$ " + typed + (commit == null ? "" : "  # at commit " + commit) + "\n";
    }

    /** These tables under a comment, which a page does not show. */
    String above(String asciiDoc) {
        return "// " + command + (commit == null ? "" : ", at commit " + commit) + "\n" + asciiDoc;
    }
}
