package cli;

import bench.support.Shell;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Records which command produced a measurement that is kept in a file.
 *
 * @param command the command line that repeats the measurement
 */
public record Stamp(String command) {
    /** A JSON document with the stamp as its first field. */
    record Stamped<T>(
            @JsonUnwrapped Stamp stamp, @JsonUnwrapped T data) {}

    /** Returns the stamp of the verb that is running, with its arguments as they were typed. */
    public static Stamp of(CommandSpec verb) {
        return new Stamp(
                "./jbang " + Shell.portable(verb.commandLine().getParseResult().originalArgs()));
    }

    /**
     * Returns the first line of a console transcript.
     *
     * @param text the file that {@code --text} names; the option is left out because a reader does not need it
     */
    public String prompt(Path text) {
        String typed = command.replace(" --text " + Shell.portable(List.of(text.toString())), "")
                .replace(" " + Shell.portable(List.of("--text=" + text)), "");
        return "$ " + typed + "\n";
    }

    /** Returns the tables with the command above them, as a comment. */
    public String above(String asciiDoc) {
        return "// " + command + "\n" + asciiDoc;
    }
}
