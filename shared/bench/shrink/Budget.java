package bench.shrink;

import bench.run.Outcome;

/** Limits the work of all passes together. It counts messages instead of time, so it is the same on every machine. */
final class Budget {
    private static final long MAX_MESSAGES = 1_000_000;
    private static final long MAX_MESSAGES_FOR_INVARIANT = 250_000; // Its explanation picks its own events.
    private static final long MAX_MESSAGES_FOR_STEP_RULE = 100_000; // Its explanation has few steps in any run.
    private static final long OVERHEAD_PER_RUN = 50;

    private long messagesLeft;
    private int runs;
    private boolean isCutShort;

    Budget(SameFailure failure) {
        if (failure.breaksStepRule()) {
            messagesLeft = MAX_MESSAGES_FOR_STEP_RULE;
        } else {
            messagesLeft = failure.breaksInvariant() ? MAX_MESSAGES_FOR_INVARIANT : MAX_MESSAGES;
        }
    }

    /** Returns whether one more run may start. A refusal cuts the shrinking short. */
    boolean requestRun() {
        if (messagesLeft < 0) {
            cutShort();
        }
        return !isCutShort;
    }

    void charge(Outcome outcome) {
        runs++;
        messagesLeft -= outcome.stats().allMessages() + OVERHEAD_PER_RUN;
    }

    void cutShort() {
        isCutShort = true;
    }

    boolean isCutShort() {
        return isCutShort;
    }

    int runs() {
        return runs;
    }
}
