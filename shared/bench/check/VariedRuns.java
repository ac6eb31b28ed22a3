package bench.check;

import bench.run.Outcome;
import bench.run.Trial;
import java.util.List;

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

    /** Returns the outcome without the findings that such a run cannot prove. */
    default Outcome narrow(Outcome outcome) {
        return outcome;
    }
}
