package workshop.judge;

import bench.check.Target;
import bench.check.VariedRuns;
import bench.report.RunDescription;
import bench.run.DefaultSeeds;
import bench.run.Trial;
import java.util.List;

/**
 * How one of a stage's runs is judged in each step. The plan depends only on the run's options, so a verdict is the
 * same on every machine.
 *
 * @param options the options of {@code check} that give this trial
 */
record RunPlan(List<String> options, Trial trial) {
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

    static RunPlan of(VariedRuns runs, long seed) {
        return new RunPlan(runs.options(seed), runs.trial(seed));
    }

    /** Returns the seeds to run. The first one is the official run. */
    List<Long> seeds() {
        boolean isLarge = operations() * trial.options().nodeCount() >= LARGE_RUN;
        return DefaultSeeds.first(isLarge ? SEEDS_OF_LARGE_RUN : SEEDS_OF_SMALL_RUN, List.of(trial));
    }

    String describe() {
        return RunDescription.of(trial);
    }

    private double operations() {
        return trial.options().rate() * trial.options().timeLimit().toSeconds();
    }
}
