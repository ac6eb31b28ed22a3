package bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.explain.Explanation.Line;
import bench.explain.graph.Phrases;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How an explanation begins, and what happens to text that is too long for a terminal. */
class ExplanationTextTest {
    private static final String LONG = "merge " + "1767225600000000001 ".repeat(6);

    @Test
    void aLongMessageLeavesRoomForItsFate() {
        List<String> lines =
                line(LONG, "dropped by the partition n0 | n1").lines().toList();
        assertTrue(lines.getFirst().endsWith("…"), lines::toString);
        assertEquals("dropped by the partition n0 | n1", lines.getLast().strip());
        assertTrue(lines.stream().allMatch(line -> line.length() <= ExplanationText.COLUMNS), lines::toString);
    }

    @Test
    void aLongNoteLeavesRoomForAShortMessage() {
        String line = line("poll 7", LONG);
        assertEquals(" 3086 ms  n0 -> n1   poll 7   merge" + " 1767225600000000001".repeat(3) + "…", line);
    }

    @Test
    void onlyAVeryLongWordIsCutInTheMiddle() {
        assertEquals("the leader has…", Phrases.abbreviate("the leader has crashed", 20));
        assertEquals("id 0123456…", Phrases.abbreviate("id 0123456789abcdef", 11));
    }

    @Test
    void aLongHeadingSumsTheOperationsUp() {
        assertEquals(
                List.of("8b.java  ✗ lost, seed 7 (partly shrunk to 3 nodes, 15 operations, 3 partitions, 1 clock"
                        + " jump)"),
                heading(List.of("3 partitions", "1 clock jump")));
    }

    @Test
    void aHeadingThatIsStillTooLongIsWrappedAndLosesNothing() {
        assertEquals(
                List.of(
                        "8b.java  ✗ lost, seed 7",
                        "  (partly shrunk to 3 nodes, 1 cas, 12 reads, 2 writes, 3 partitions, 14 delayed messages, 1"
                                + " clock",
                        "  jump)"),
                heading(List.of("3 partitions", "14 delayed messages", "1 clock jump")));
    }

    @Test
    void checkAnnouncesASmallerRunOnlyIfItWasShrunk() {
        var shrunk = new Explanation.Shrunk(2, List.of("1 read"), List.of(), 1, 1, false);
        assertEquals(
                "The same failure in a smaller run, whose values, clients and times may differ:",
                ExplanationText.ofCheck(explanation(shrunk), "").getFirst());
        assertEquals(
                "8b.java  ✗ lost, seed 7 (from the messages of the whole run)",
                ExplanationText.ofCheck(explanation(null), "").getFirst());
    }

    private static Explanation explanation(Explanation.Shrunk shrunk) {
        return new Explanation(
                "8b.java", "lost", 7, shrunk, null, List.of(), "", "", "", List.of(), List.of(), List.of(), null, "");
    }

    private static List<String> heading(List<String> faults) {
        var shrunk = new Explanation.Shrunk(3, List.of("1 cas", "12 reads", "2 writes"), faults, 1, 1, true);
        return ExplanationText.of(explanation(shrunk)).stream()
                .takeWhile(line -> !line.startsWith("  Why:"))
                .toList();
    }

    private static String line(String what, String note) {
        return String.join(
                "\n", ExplanationText.inColumns(List.of(new Line("3086 ms", 3086.0, "n0 -> n1", what, note))));
    }
}
