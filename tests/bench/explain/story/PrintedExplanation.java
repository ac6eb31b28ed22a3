package bench.explain.story;

import static org.junit.jupiter.api.Assertions.assertFalse;

import cli.Check;
import java.util.List;

/** Finds the explanation in the output of {@code check}. */
final class PrintedExplanation {
    static final String REPLAY = "  Replay: ./jbang ";
    private static final String FAILED = "  ✗ ";

    private PrintedExplanation() {}

    /** Returns the lines of the explanation, from its heading to its replay command. */
    static List<String> in(Check check) {
        List<String> lines =
                check.out().lines().dropWhile(line -> !line.contains(FAILED)).toList();
        List<String> beforeReplay =
                lines.stream().takeWhile(line -> !line.startsWith(REPLAY)).toList();
        assertFalse(beforeReplay.size() == lines.size(), () -> "no explanation in " + check);
        return lines.subList(0, beforeReplay.size() + 1);
    }
}
