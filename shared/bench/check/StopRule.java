package bench.check;

import bench.run.Outcome;
import java.util.List;
import java.util.function.Predicate;

/**
 * When a check skips its remaining runs. Under every rule, a node that crashes or hangs gets no further seed, because it
 * usually does so in each of them, and finding out can take seconds.
 */
public sealed interface StopRule {
    /** The event that stops a check. Each constant allows more runs than the one before it. */
    enum When implements StopRule {
        RUN_FAILS,
        /** The other trials still run up to that seed, since an earlier seed or a worse anomaly is the one to explain. */
        SEED_FAILS,
        /** Runs that send far too many messages are slow, and more of them cannot change the verdict. */
        FAR_OVER_LIMITS,
        NODE_FAILS
    }

    /** Stops once each of the expectations has been met by some run. */
    record AllSeen(List<Predicate<Outcome>> expectations) implements StopRule {}
}
