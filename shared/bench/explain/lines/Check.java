package bench.explain.lines;

import bench.run.Failure;
import bench.run.Limits;
import bench.run.Trial;
import bench.workload.Options;
import java.time.Duration;
import java.util.List;

/** A short run with another seed, which exposes a mutant that only dodges one schedule or breaks something else. */
record Check(Trial trial, long seed) {
    private static final int MAX_NODES = 5;
    private static final int OPERATIONS = 150;

    /** Faults come and go by shares of a run's time, so a run with faults cannot be arbitrarily short. */
    private static final Duration MIN_TIME_WITH_FAULTS = Duration.ofMillis(500);

    /** Returns two runs as dense as the original, for its races, and two as long as it, for its faults. */
    static List<Check> around(Failure original) {
        Options options = original.trial().options();
        Trial dense = new Trial(dense(options, MAX_NODES, OPERATIONS), Limits.NONE);
        double seconds = options.timeLimit().toNanos() / 1e9;
        Options sparse = scaled(options, MAX_NODES, Math.min(options.rate(), OPERATIONS / seconds), options.timeLimit());
        if (Screening.isLimit(original)) {
            // The cheapest way to meet a limit is to give up retrying, which only a partition reveals.
            sparse = sparse.struckBy(true, sparse.faults());
        }
        Trial lengthy = new Trial(sparse, Limits.NONE);
        long seed = original.seed();
        return List.of(
                new Check(dense, seed + 1),
                new Check(lengthy, seed + 2),
                new Check(dense, seed + 3),
                new Check(lengthy, seed + 4));
    }

    /** Returns a run at the same rate that ends after about so many operations, too soon for a partition. */
    static Options dense(Options options, int maxNodes, int operations) {
        long nanos = (long) (operations / options.rate() * 1e9);
        if (!options.faults().isEmpty()) {
            nanos = Math.max(nanos, MIN_TIME_WITH_FAULTS.toNanos());
        }
        Duration time = Duration.ofNanos(Math.min(nanos, options.timeLimit().toNanos()));
        return scaled(options, maxNodes, options.rate(), time).struckBy(false, options.faults());
    }

    private static Options scaled(Options options, int maxNodes, double rate, Duration time) {
        int nodes = Math.min(maxNodes, options.nodeCount());
        int clients = Math.max(1, options.concurrency() * nodes / options.nodeCount());
        return options.scaledTo(nodes, clients, rate, time);
    }
}
