package sim.nemesis;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import sim.fault.Cut;
import sim.runtime.Randomness;

/** The random draws behind Maelstrom's {@code --nemesis partition}, which depend on the seed and not on the nodes. */
public final class JepsenPartitions {
    static final String STREAM = "nemesis";

    private JepsenPartitions() {}

    /** Draws how long a partition lasts, or the gap after it. */
    static long drawNanos(Duration mean, RandomGenerator random) {
        return (long) (random.nextDouble() * (2d * mean.toNanos()));
    }

    /** Predicts whether any partition of a run separates nodes. With fewer than four nodes, some do not. */
    public static boolean separateNodes(long seed, List<String> nodes, Duration interval, Duration run) {
        RandomGenerator random = new Randomness(seed).stream(STREAM);
        long startNanos = 0;
        while (startNanos < run.toNanos()) {
            if (Cut.partition(nodes, random).separatesSomebody()) {
                return true;
            }
            long lengthNanos = drawNanos(interval, random);
            long gapNanos = drawNanos(interval, random);
            startNanos += lengthNanos + gapNanos;
        }
        return false;
    }
}
