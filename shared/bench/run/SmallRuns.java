package bench.run;

import bench.workload.Options;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.random.RandomGenerator;
import sim.fault.Chance;
import sim.runtime.Randomness;

/**
 * Tiny runs that come before the official ones, because most bugs need only a few operations, and a small failure is
 * quick to explain. They keep the stage's nodes, clients and kinds of fault, and vary length, keys and timing. Only
 * safety counts in them.
 */
record SmallRuns() implements RunKind.Shape {
    static final int RUNS = 48;

    private static final double FIRST_OPERATIONS = 4;

    /** The runs grow to this share of the official run's operations, within the bounds below. */
    private static final double LAST_SHARE = 0.05;

    private static final double MIN_LAST_OPERATIONS = 128;
    private static final double MAX_LAST_OPERATIONS = 1000;

    /** A run's rate is up to this many times higher or lower than the official one. */
    private static final double RATE_FACTOR = 8;

    /** The mean length of a partition, as a fraction of the run, is between this and 1. */
    private static final double MIN_PARTITION_LENGTH = 0.1;

    private static final double MIN_SECONDS = 0.001;
    private static final int MAX_KEYS = 4;
    private static final MathContext TWO_DIGITS = new MathContext(2);

    @Override
    public RunOptions options(long seed, RunOptions given, List<Trial> official) {
        RandomGenerator random = new Randomness(seed).stream("small run");
        Options base = official.get((int) (seed % official.size())).options();
        double officialSeconds = base.timeLimit().toNanos() / 1e9;
        double last = Math.clamp(LAST_SHARE * base.rate() * officialSeconds, MIN_LAST_OPERATIONS, MAX_LAST_OPERATIONS);
        double operations = FIRST_OPERATIONS * StrictMath.pow(last / FIRST_OPERATIONS, (double) seed / RUNS);
        double rate = base.rate() * Chance.logUniform(1 / RATE_FACTOR, RATE_FACTOR, random);
        double seconds = Math.min(operations / rate, officialSeconds);

        RunOptions options =
                given.with("--rate " + rounded(rate) + " --time-limit " + rounded(Math.max(MIN_SECONDS, seconds)));
        if (base.partition()) {
            double interval = seconds * Chance.logUniform(MIN_PARTITION_LENGTH, 1, random);
            options = options.with("--nemesis-interval " + rounded(Math.max(MIN_SECONDS, interval)));
        }
        if (official.getFirst().workload().specificOptions().contains("--key-count")) {
            options = options.with("--key-count " + (1 + random.nextInt(MAX_KEYS)));
        }
        if (official.size() > 1) {
            options = options.with(base.partition() ? "--nemesis=partition" : "--nemesis="); // selects an official run
        }
        return options;
    }

    private static String rounded(double number) {
        return new BigDecimal(number, TWO_DIGITS).stripTrailingZeros().toPlainString();
    }
}
