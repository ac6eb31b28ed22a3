package bench.checker.linearizable;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import text.Durations;

/** Ends a search before it runs out of time or heap. It measures the heap, because a user's states may have any size. */
final class ResourceGuard {
    /** Its message completes "the search ...". */
    static final class Exhausted extends RuntimeException {
        private static final long serialVersionUID = 1;

        Exhausted(String reason) {
            super(reason, null, false, false);
        }
    }

    static final String OUT_OF_MEMORY = "reached its limit of memory";

    /** Short enough that a search cannot fill the rest of the heap between two looks. */
    private static final long NANOS_BETWEEN_LOOKS = 500_000;

    private static final int MAX_STEPS_BETWEEN_LOOKS = 256;
    private static final double COLLECT_ABOVE = 0.8;
    private static final double GIVE_UP_ABOVE = 0.7;

    private final long startNanos = System.nanoTime();
    private final long limitNanos;
    private long lastLookNanos = startNanos;
    private int stepsBetweenLooks = 1;
    private int stepsUntilLook;

    ResourceGuard(Duration timeLimit) {
        limitNanos = TimeUnit.NANOSECONDS.convert(timeLimit);
    }

    /** Call this before each step. Reading the clock can cost more than a step, so quick steps share one look. */
    void beforeStep() {
        stepsUntilLook--;
        if (stepsUntilLook > 0) {
            return;
        }
        long now = System.nanoTime();
        if (now - startNanos >= limitNanos) {
            throw new Exhausted("reached its time limit of " + Durations.plain(Duration.ofNanos(limitNanos)));
        }
        boolean wereQuick = now - lastLookNanos < NANOS_BETWEEN_LOOKS;
        stepsBetweenLooks = wereQuick ? Math.min(2 * stepsBetweenLooks, MAX_STEPS_BETWEEN_LOOKS) : 1;
        stepsUntilLook = stepsBetweenLooks;
        lastLookNanos = now;
        if (usedShareOfHeap() > COLLECT_ABOVE) {
            System.gc();
            if (usedShareOfHeap() > GIVE_UP_ABOVE) {
                throw new Exhausted(OUT_OF_MEMORY);
            }
        }
    }

    private static double usedShareOfHeap() {
        Runtime runtime = Runtime.getRuntime();
        return (double) (runtime.totalMemory() - runtime.freeMemory()) / runtime.maxMemory();
    }
}
