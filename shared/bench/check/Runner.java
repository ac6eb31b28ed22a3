package bench.check;

import bench.run.Outcome;
import bench.run.Trial;
import java.util.Optional;

/** Performs one run. Simulated nodes, processes and the broker differ only in this. */
@FunctionalInterface
public interface Runner {
    /**
     * Returns the outcome, or nothing if the JVM is shutting down.
     *
     * @param inspectsNode whether to add the checks that one seed is enough for, such as determinism
     */
    Optional<Outcome> run(Trial trial, long seed, boolean inspectsNode);

    /** Returns how many runs may be in progress at the same time. */
    default int parallelism() {
        return 1;
    }
}
