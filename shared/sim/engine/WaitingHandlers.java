package sim.engine;

/** Counts the handlers of one node that have received a request from a node and have not returned yet. */
final class WaitingHandlers {
    private long count;
    private long sinceNanos;

    /** Runs a handler, and counts it until it returns or throws. */
    void run(Runnable handler, long nowNanos) {
        if (count == 0) {
            sinceNanos = nowNanos;
        }
        count++;
        try {
            handler.run();
        } finally {
            count--;
        }
    }

    long count() {
        return count;
    }

    /** Returns the last time at which no handler was waiting. Meaningless while the count is zero. */
    long sinceNanos() {
        return sinceNanos;
    }
}
