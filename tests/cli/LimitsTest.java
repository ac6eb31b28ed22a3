package cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.history.History;
import bench.run.Limits;
import bench.run.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LimitsTest {
    private static Outcome costing(long serverMessages) {
        var stats = new Outcome.Stats(100, 100, serverMessages, serverMessages, 0, 0);
        return new Outcome(1, new History<>(List.of()), null, stats, List.of());
    }

    /** Who is only somewhat too dear may be so by chance. */
    @Test
    void farIsMoreThanFourTimesAsMuch() {
        var limits = new Limits(30.0, null, null);
        assertFalse(limits.areFarExceeded(costing(12_000)));
        assertTrue(limits.areFarExceeded(costing(12_001)));
        assertFalse(Limits.NONE.areFarExceeded(costing(1_000_000)));
    }
}
