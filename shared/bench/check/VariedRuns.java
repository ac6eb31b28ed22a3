package bench.check;

import bench.report.StageResult;
import bench.run.Trial;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Runs whose settings depend on their seed. No single setting finds every bug, so each run tries another; this is known
 * as swarm testing.
 */
public interface VariedRuns {
    /** Returns the seeds to run if the user names none. */
    List<Long> seeds();

    Trial trial(long seed);

    /** Returns the options of {@code check} that, with {@code --seed}, replay this seed's run. */
    List<String> options(long seed);

    /** Makes these runs of the check's node, with the seeds of {@code plan}. */
    default StageResult run(NodeCheck check, SeedPlan plan, Runnable afterEachRun) {
        return check.run(this::trial, UnaryOperator.identity(), plan, afterEachRun);
    }
}
