package bench.source;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class ThrashingTest {
    private static final long SECOND = 1_000_000_000;

    private long nowNanos;
    private long collectedMillis;
    private boolean isFull = true;
    private final Thrashing thrashing = new Thrashing(() -> nowNanos, () -> collectedMillis, () -> isFull);

    private void pass(int seconds, double collecting) {
        nowNanos += seconds * SECOND;
        collectedMillis += Math.round(1_000 * seconds * collecting);
    }

    @Test
    void isToLookForMemoryNearlyAllTheTime() {
        pass(5, 0.8);
        assertFalse(thrashing.isSeen(0));
        pass(3, 1);
        assertFalse(thrashing.isSeen(0), "it is too soon to know");
        pass(2, 1);
        assertTrue(thrashing.isSeen(0));
    }

    /** As when a machine is so busy that it takes seconds to look through a great heap. */
    @Test
    void isNotToFindPlenty() {
        isFull = false;
        pass(6, 1);
        assertFalse(thrashing.isSeen(0));
    }

    /** Who comes after a run that filled the memory has it for itself. */
    @Test
    void doesNotCountFromBeforeTheLastRunBegan() {
        pass(4, 1);
        long begunNanos = nowNanos;
        pass(1, 1);
        assertFalse(thrashing.isSeen(begunNanos));
        pass(5, 1);
        assertTrue(thrashing.isSeen(begunNanos));
    }
}
