package bench.shrink;

import bench.run.Outcome;

/**
 * Limits the work of all passes together. It counts {@linkplain Shrinker#steps steps} instead of time, so it is the same
 * on every machine.
 */
final class Budget {
    private static final long MAX_STEPS = 1_000_000;
    private static final long MAX_STEPS_FOR_INVARIANT = 250_000; // Its explanation picks its own events.
    private static final long MAX_STEPS_FOR_STEP_RULE = 100_000; // Its explanation has few steps in any run.
    private static final long OVERHEAD_PER_RUN = 50;

    private long stepsLeft;
    private int runs;

    Budget(SameFailure failure) {
        if (failure.breaksStepRule()) {
            stepsLeft = MAX_STEPS_FOR_STEP_RULE;
        } else {
            stepsLeft = failure.breaksInvariant() ? MAX_STEPS_FOR_INVARIANT : MAX_STEPS;
        }
    }

    /** Ends the shrinking if the budget is spent. Merely to list the proposals for a large run can take minutes. */
    void requireStepsLeft() {
        if (stepsLeft < 0) {
            throw new Shrinker.Abandoned();
        }
    }

    void charge(Outcome outcome) {
        runs++;
        stepsLeft -= Shrinker.steps(outcome) + OVERHEAD_PER_RUN;
    }

    int runs() {
        return runs;
    }
}
