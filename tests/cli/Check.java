package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.support.ExitCodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.Tools;

/**
 * What a command line came to.
 *
 * @param exit its exit code
 */
public record Check(int exit, String out, String err) {
    private static final Pattern REPLAY =
            Pattern.compile("(?m)(?:[Rr]eplay|Report): ./jbang (.*?)(?: --report run.html)?$");

    /** The line of {@link #echoNode} that holds what the handler does. */
    static final int HANDLER_LINE = 12;

    public static Check run(String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        int exit = Tools.commandLine(arguments)
                .setDefaultValueProvider(Check::defaultValue)
                // Picocli's default strategy replaces these writers if another test replaces System.out meanwhile.
                .setExecutionStrategy(new CommandLine.RunLast()::execute)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
        return new Check(exit, out.toString(), err.toString());
    }

    public static Check run(List<String> first, String... more) {
        return run(Stream.concat(first.stream(), Stream.of(more)).toArray(String[]::new));
    }

    /** Splits {@code words} at spaces. Each of {@code more}, such as a path, stays one argument. */
    public static Check line(String words, Object... more) {
        return run(
                List.of(words.split(" +")),
                Stream.of(more).map(Object::toString).toArray(String[]::new));
    }

    /** Returns the parser of each verb. */
    public static List<CommandLine> verbs() {
        return List.copyOf(Tools.commandLine().getSubcommands().values());
    }

    /** Keeps the results folders of process runs out of the repository. */
    private static String defaultValue(ArgSpec argument) {
        boolean isStore =
                argument instanceof OptionSpec option && option.longestName().equals("--store");
        return isStore ? TemporaryStore.PATH.toString() : null;
    }

    static Check judge(String workload, Path history, String... options) {
        return run(List.of("judge", workload, history.toString()), options);
    }

    /** A run of {@code stage}, or of a file, that takes few seeds and little time. */
    static Check shortly(String stage, String... more) {
        return run(List.of("check", stage, "--seeds", "1", "--time-limit", "2"), more);
    }

    /** Nothing was run, and one message says why. */
    void isRefusedWith(String... parts) {
        isRefused(ExitCodes.USAGE, parts);
    }

    /** Nothing was run, since a file holds no node that could, and one message says why. */
    void hasNoNodeWith(String... parts) {
        isRefused(ExitCodes.FAIL, parts);
    }

    /** Nothing was judged, since a file given cannot be, and one message says why. */
    void isRefusedForItsInputWith(String... parts) {
        isRefused(ExitCodes.NO_INPUT, parts);
        assertEquals(1, err.lines().count(), err);
    }

    private void isRefused(int exitCode, String... parts) {
        assertEquals(exitCode, exit, this::toString);
        assertEquals("", out);
        assertContains(err, parts);
        assertTrue(!err.contains("\tat "), err);
    }

    public Check passes() {
        return passesWith();
    }

    public Check passesWith(String... parts) {
        assertEquals("", err, this::toString);
        return exitsWith(ExitCodes.PASS, parts);
    }

    public Check failsWith(String... parts) {
        assertEquals("", err, this::toString);
        return exitsWith(ExitCodes.FAIL, parts).omits("\tat ");
    }

    /** Expects this exit code, and these parts on stdout. */
    public Check exitsWith(int expected, String... parts) {
        assertEquals(expected, exit, this::toString);
        assertContains(out, parts);
        return this;
    }

    public Check omits(String part) {
        assertFalse(out.contains(part), out);
        return this;
    }

    public List<String> lines() {
        return out.lines().toList();
    }

    /** Returns the lines without the one that says which runs a pass left out. */
    List<String> tableLines() {
        return out.lines().filter(line -> !line.startsWith("    left out: ")).toList();
    }

    public List<String> linesWith(String part) {
        return out.lines().filter(line -> line.contains(part)).toList();
    }

    /** Returns the first word of each anomaly that is only a note. */
    List<String> notedAnomalies() {
        return out.lines()
                .filter(line -> line.matches(" +note: [\\w -]+ \\(\\d+\\): .*"))
                .map(line -> line.strip().split(" ")[1])
                .toList();
    }

    /** Returns the arguments of the first replay command in the output. */
    String replay() {
        Matcher command = REPLAY.matcher(out);
        assertTrue(command.find(), out);
        return command.group(1);
    }

    /** A file with a node for stage 1 that answers an echo with what {@code handler} does. */
    static Path echoNode(Path folder, String handler) throws IOException {
        return source(folder, "1-test.java", """
            //JAVA 25+
            //MAIN EchoNode
            import node.Node;
            import node.Request;

            final class EchoNode extends Node {
                record Echo(String echo) implements Request<EchoOk> {}
                record EchoOk(String echo) {}

                EchoNode() {
                    on(Echo.class, m -> {
                        HANDLER
                    });
                }

                void main() { serve(); }
            }
            """.replace("HANDLER", handler));
    }

    static Path source(Path folder, String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }
}
