package explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.explain.Explanation.Line;
import bench.explain.ExplanationText;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is left out of a timeline's line that is too long for a terminal. */
class ExplanationTextTest {
    private static final String LONG = "merge " + "1767225600000000001 ".repeat(6);

    @Test
    void aLongMessageLeavesRoomForItsFate() {
        String line = line(LONG, "dropped by the partition n0 | n1");
        assertTrue(line.endsWith("…  dropped by the partition n0 | n1"), line);
        assertTrue(line.length() <= ExplanationText.COLUMNS, line);
    }

    @Test
    void aLongNoteLeavesRoomForAShortMessage() {
        String line = line("poll 7", LONG);
        assertTrue(line.startsWith(" 3086 ms  n0 -> n1   poll 7   merge 1767"), line);
        assertEquals(ExplanationText.COLUMNS, line.length(), line);
    }

    private static String line(String what, String note) {
        return ExplanationText.inColumns(List.of(new Line("3086 ms", 3086.0, "n0 -> n1", what, note)))
                .getFirst();
    }
}
