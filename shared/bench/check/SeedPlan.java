package bench.check;

import bench.run.Outcome;
import bench.run.Verdict;
import java.util.List;

/**
 * Which seeds a {@link NodeCheck} runs, and what it keeps of them.
 *
 * @param stopsAtFailure whether to skip the seeds after the first one that fails
 * @param histories which outcomes keep their history, which can take tens of megabytes
 * @param stopsFarOverLimits whether to skip the seeds after one that is far over a limit, since such runs are slow
 */
public record SeedPlan(List<Long> seeds, boolean stopsAtFailure, Histories histories, boolean stopsFarOverLimits) {
    public enum Histories {
        NONE,

        /** Saves the explanation from running the seed again. */
        OF_FAILURES,

        /**
         * For runs that cannot be repeated, and whose traces are large: the first seed, and each failure unless a lower
         * seed has failed already.
         */
        OF_DECISIVE_RUNS,

        ALL
    }

    public SeedPlan(List<Long> seeds, boolean stopsAtFailure, Histories histories) {
        this(seeds, stopsAtFailure, histories, true);
    }

    /** Returns a plan for figures that are averages over all seeds, however expensive the node is. */
    public static SeedPlan forMeasuring(List<Long> seeds) {
        return new SeedPlan(seeds, false, Histories.NONE, false);
    }

    public static SeedPlan untilFirstFailure(List<Long> seeds) {
        return new SeedPlan(seeds, true, Histories.OF_FAILURES);
    }

    /**
     * Returns the plan for the next trial. After a failure, it still runs the seeds up to the failing one, because an
     * earlier seed or a worse anomaly would be the one to explain.
     */
    SeedPlan after(List<Outcome> outcomes) {
        boolean hasFailed = outcomes.stream().anyMatch(outcome -> outcome.verdict() == Verdict.FAIL);
        if (!stopsAtFailure || !hasFailed) {
            return this;
        }
        return new SeedPlan(seeds.subList(0, outcomes.size()), true, histories, stopsFarOverLimits);
    }

    /** @param lowestFailingSeed among the runs that have finished, including this one */
    Outcome trimmed(Outcome outcome, long lowestFailingSeed) {
        boolean keepsHistory = switch (histories) {
            case NONE -> false;
            case OF_FAILURES -> outcome.verdict() == Verdict.FAIL;
            case OF_DECISIVE_RUNS -> outcome.seed() == seeds.getFirst() || outcome.seed() == lowestFailingSeed;
            case ALL -> true;
        };
        return keepsHistory ? outcome : outcome.withoutHistory();
    }
}
