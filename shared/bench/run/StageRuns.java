package bench.run;

import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.random.RandomGenerator;
import sim.fault.Fault;

/** The stress runs of a stage that has some of its own. The seeds that it leaves out draw their settings as usual. */
public interface StageRuns {
    /**
     * What a stage may use to make one seed's run.
     *
     * @param allowed the faults that the stage must survive, as far as the backend has them
     * @param latencyMillis draws a latency from {@code random}, unless the user has set one
     */
    record Draw(long seed, Trial official, List<Fault> allowed, RandomGenerator random, DoubleSupplier latencyMillis) {}

    /** Returns how many runs a check makes by default. */
    int count();

    /** Returns the numbers of nodes that the usual runs choose from. */
    List<Integer> sizes(int officialSize);

    /** Returns the seed's run, if it is one of the stage's own. */
    Optional<Trial> trial(Draw draw);
}
