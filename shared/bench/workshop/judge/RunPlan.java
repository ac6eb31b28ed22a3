package bench.workshop.judge;

import bench.check.Target;
import bench.run.DefaultSeeds;
import bench.run.Limits;
import bench.run.Trial;
import bench.workload.Options;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sim.fault.Fault;

/**
 * How one of a stage's runs is judged in each step. The plan depends only on the run's options, so a verdict is the
 * same on every machine.
 *
 * @param options the options of {@code check} that give this trial
 */
record RunPlan(List<String> options, Trial trial) {
    /** A run with fewer operations is fast enough to need no short run. */
    private static final int OPERATIONS_WORTH_SHORTENING = 2_000;

    private static final int SHORT_RUN_DIVISOR = 20;
    private static final String TIME_LIMIT = "--time-limit";

    /** Operations times nodes, which roughly predicts the cost of simulating a run. */
    private static final int LARGE_RUN = 10_000;

    private static final int SEEDS_OF_SMALL_RUN = 20;
    private static final int SEEDS_OF_LARGE_RUN = 5;

    /** Returns a strict plan for each of the target's runs. */
    static List<RunPlan> of(Target target, List<String> options) {
        return target.trials(options).stream()
                .map(trial -> new RunPlan(options, trial.strict()))
                .toList();
    }

    /** Returns the seeds to run. The first one is the official run. */
    List<Long> seeds() {
        boolean isLarge = operations() * trial.options().nodeCount() >= LARGE_RUN;
        return DefaultSeeds.first(isLarge ? SEEDS_OF_LARGE_RUN : SEEDS_OF_SMALL_RUN, List.of(trial));
    }

    /** Returns this run cut to a twentieth of its time and without limits, or nothing if it is short already. */
    Optional<RunPlan> shortened() {
        if (operations() < OPERATIONS_WORTH_SHORTENING) {
            return Optional.empty();
        }
        return Optional.of(cutTo(Math.max(1, trial.options().timeLimit().toSeconds() / SHORT_RUN_DIVISOR)));
    }

    /** Returns this run with a shorter time limit, and without limits on its cost. */
    RunPlan cutTo(long seconds) {
        Options run = trial.options();
        Options shortRun = run.scaledTo(run.nodeCount(), run.concurrency(), run.rate(), Duration.ofSeconds(seconds));
        var shortOptions = new ArrayList<>(options);
        int given = shortOptions.indexOf(TIME_LIMIT);
        if (given >= 0) {
            shortOptions.subList(given, given + 2).clear();
        }
        shortOptions.addAll(List.of(TIME_LIMIT, Long.toString(seconds)));
        return new RunPlan(shortOptions, new Trial(trial.workload(), shortRun, Limits.NONE).strict());
    }

    /** Returns, for example, "5 nodes, 10 operations/s for 20 s, with partitions". */
    String describe() {
        Options run = trial.options();
        var parts = new ArrayList<String>();
        parts.add(run.nodeCount() == 1 ? "1 node" : run.nodeCount() + " nodes");
        String rate = BigDecimal.valueOf(run.rate()).stripTrailingZeros().toPlainString();
        parts.add(rate + " operations/s for " + run.timeLimit().toSeconds() + " s");
        if (run.partition()) {
            parts.add("with partitions");
        }
        if (!run.faults().isEmpty()) {
            List<String> faults =
                    run.faults().stream().map(Fault::word).sorted().toList();
            parts.add("with faults (" + String.join(", ", faults) + ")");
        }
        return String.join(", ", parts);
    }

    private double operations() {
        return trial.options().rate() * trial.options().timeLimit().toSeconds();
    }
}
