package bench.explain.story;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The trace of a printed explanation.
 *
 * @param output from the explanation's heading on
 * @param rows each with the lines that continue it
 */
public record PrintedTrace(String output, List<String> rows) {
    private static final int MAX_ROWS = 24;
    private static final Pattern ROW =
            Pattern.compile("(?m)^(?:[> ] *(?:\\d+(?:\\.\\d)? m?s|at init)  .*(?:\n {14,}\\S.*)*|  Left out: .*)");
    private static final Pattern SUMMARY = Pattern.compile("shrunk to \\d+ nodes?([^)]*)\\)");
    private static final Pattern COUNT = Pattern.compile(", (\\d+) ([^,]+)");
    private static final Pattern SERVER_MESSAGE = Pattern.compile("#\\d+ n\\d+ -> (?!c\\d)\\S+ (\\w+).* is sent");

    /** For each noun of a heading that is not a type of request, the words of a row that shows one. */
    private static final Map<String, String> SHOWN_BY = Map.ofEntries(
            Map.entry("operation", "c\\d+ -> "),
            Map.entry("partition", "dropped by"),
            Map.entry("duplicated message", "duplicated"),
            Map.entry("lost message", "lost in the network"),
            Map.entry("lost reply", "lost in the network"),
            Map.entry("delayed message", "delayed by|fires early"),
            Map.entry("latency spike", "latency rises"),
            Map.entry("slow node", "is slow"),
            Map.entry("pause", "is paused"),
            Map.entry("crash", "crashes"),
            Map.entry("clock jump", "ahead|behind|fires early"),
            Map.entry("power loss", "power loss"));

    public static PrintedTrace in(List<String> printed) {
        String output = String.join(
                "\n", printed.stream().dropWhile(line -> !line.contains("  ✗ ")).toList());
        return new PrintedTrace(
                output, ROW.matcher(output).results().map(MatchResult::group).toList());
    }

    List<String> lines() {
        return rows.stream().flatMap(String::lines).toList();
    }

    private boolean isWhole() {
        return count("Left out: .*--trace") == 0;
    }

    /** A whole trace has all that the heading counts, and with {@code --trace} each type of message that nodes send. */
    public void assertWholeOrSaysSo() {
        assertTrue(!rows.isEmpty() && rows.size() <= MAX_ROWS, output);
        if (!isWhole()) {
            return;
        }
        SUMMARY.matcher(output.replaceAll("\\s+", " "))
                .results()
                .flatMap(summary -> COUNT.matcher(summary.group(1)).results())
                .forEach(counted -> assertShows(Integer.parseInt(counted.group(1)), wordsFor(counted.group(2))));
        output.lines()
                .dropWhile(line -> !line.contains(" invokes an operation "))
                .flatMap(line -> SERVER_MESSAGE.matcher(line).results())
                .map(message -> message.group(1))
                .filter(type -> !type.matches(".*_ok|error"))
                .distinct()
                .forEach(type -> assertShows(1, "n\\d+ -> \\S+ +" + type));
    }

    private static String wordsFor(String noun) {
        return SHOWN_BY.keySet().stream()
                .filter(noun::startsWith)
                .map(SHOWN_BY::get)
                .findFirst()
                .orElse("c\\d+ -> \\S+ +" + noun.replaceFirst("e?s$", ""));
    }

    private void assertShows(int times, String regex) {
        assertTrue(count(regex) >= times, () -> "expected " + times + " rows with `" + regex + "` in\n" + output);
    }

    private long count(String regex) {
        return rows.stream()
                .filter(Pattern.compile(regex, Pattern.DOTALL).asPredicate())
                .count();
    }
}
