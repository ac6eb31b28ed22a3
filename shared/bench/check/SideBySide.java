package bench.check;

import bench.run.Trial;
import bench.workload.Options;
import java.util.List;

/**
 * Estimates how many runs of processes a machine can make at the same time. Such a run mostly waits, so one core can
 * serve several. The estimate is cautious, because a busy machine makes a correct node look slow.
 */
public final class SideBySide {
    /** Each run holds its trace in memory. */
    private static final int MAX_RUNS = 4;

    private static final double NODES_PER_CORE = 10;
    private static final double OPERATIONS_PER_SECOND_PER_CORE = 1_000;

    private static final int SMALL_RUN_NODES_PER_CORE = 25;
    private static final int MAX_SMALL_RUNS = 16;

    private SideBySide() {}

    /** Returns a number from 1 to {@value #MAX_RUNS} that suits the heaviest of the trials. */
    public static int runs(List<Trial> trials, int cores) {
        if (trials.stream().anyMatch(SideBySide::hasLatencyLimit)) {
            return 1;
        }
        double coresPerRun = trials.stream()
                .map(Trial::options)
                .mapToDouble(SideBySide::coresNeeded)
                .max()
                .orElseThrow();
        return Math.clamp((long) (cores / coresPerRun), 1, MAX_RUNS);
    }

    /**
     * Returns how many small runs fit beside those. Each has a second or so of load, and then waits for its final reads.
     * A run without that wait is all start-up and load, which would only crowd the others, so then none fits.
     */
    public static int smallRuns(List<Trial> trials, int cores) {
        if (!trials.getFirst().hasQuietPeriod()) {
            return 0;
        }
        return Math.clamp(
                (long) SMALL_RUN_NODES_PER_CORE
                        * cores
                        / trials.getFirst().options().nodeCount(),
                1,
                MAX_SMALL_RUNS);
    }

    static boolean hasLatencyLimit(Trial trial) {
        return trial.limits().medianMillis() != null || trial.limits().maxMillis() != null;
    }

    private static double coresNeeded(Options options) {
        return options.nodeCount() / NODES_PER_CORE + options.rate() / OPERATIONS_PER_SECOND_PER_CORE;
    }
}
