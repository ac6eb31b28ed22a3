package bench.plan;

import bench.run.Trial;
import bench.workload.Options;
import java.util.List;
import java.util.stream.LongStream;
import sim.nemesis.JepsenPartitions;

/**
 * Chooses the seeds to run when the user names none.
 *
 * <p>Like Jepsen's, our nemesis sometimes draws a "partition" that leaves all nodes connected: a minority third of two
 * nodes is empty. A run in which that happens every time says nothing about partitions. The nemesis has its own random
 * stream, so we can tell such seeds in advance, without running any node, and skip them.
 */
public final class DefaultSeeds {
    /** With at least this many nodes, every kind of partition separates some of them. */
    private static final int ALWAYS_SEPARATED = 4;

    private DefaultSeeds() {}

    /** Returns the first {@code count} seeds, from 1 up, that give a partition to each trial that asks for one. */
    public static List<Long> first(int count, List<Trial> trials) {
        return from(1, count, trials);
    }

    /** Like {@link #first}, but counts up from {@code firstSeed}. */
    public static List<Long> from(long firstSeed, int count, List<Trial> trials) {
        var atRisk = trials.stream()
                .map(Trial::options)
                .filter(DefaultSeeds::dependsOnSeed)
                .toList();
        return LongStream.iterate(firstSeed, seed -> seed + 1)
                .filter(seed -> atRisk.stream().allMatch(options -> separatesNodes(options, seed)))
                .limit(count)
                .boxed()
                .toList();
    }

    /** No seed can partition a single node, so none is skipped, and the verdict says that there was no partition. */
    private static boolean dependsOnSeed(Options options) {
        return options.partition() && options.nodeCount() > 1 && options.nodeCount() < ALWAYS_SEPARATED;
    }

    private static boolean separatesNodes(Options options, long seed) {
        return JepsenPartitions.separateNodes(seed, options.nodeIds(), options.nemesisInterval(), options.timeLimit());
    }
}
