package sim.engine;

import java.util.random.RandomGenerator;

/**
 * The time that a message takes to get from one process to another on the same machine, which Maelstrom adds to any
 * {@code --latency}. It is random, because a simulator in which messages arrive in the order they were sent finds no
 * races.
 *
 * <p>The times follow measurements under Maelstrom 0.2.4 on two cores, which gets faster as the JIT compiler warms up.
 * A round trip to lin-kv took 1 to 2 ms on average during the first ten thousand messages of a run, and 0.35 ms after a
 * hundred thousand. The difference decides verdicts: a log that reads 10,000 messages from lin-kv one by one at the end
 * of a run stays within the client's five seconds only on a warm network.
 */
public final class TransitTime {
    /** A log-uniform distribution, in which short times are the more likely. */
    private record Range(double minMillis, double maxMillis, double logRatio) {
        Range(double minMillis, double maxMillis) {
            this(minMillis, maxMillis, StrictMath.log(maxMillis / minMillis));
        }

        /** Much faster than {@link #at}, but its last bits depend on the processor. */
        double near(double quantile) {
            return minMillis * Math.exp(logRatio * quantile);
        }

        double at(double quantile) {
            return minMillis * StrictMath.pow(maxMillis / minMillis, quantile);
        }
    }

    private static final Range COLD = new Range(0.1, 2);
    private static final Range WARM = new Range(0.07, 0.25);

    /** The network is cold for this many messages. After k times as many, 1/k of the extra time remains. */
    private static final double COLD_MESSAGES = 10_000;

    /** The slowest 1 % of messages never get faster: they wait for the scheduler or the garbage collector. */
    private static final double SLOW_QUANTILE = 0.99;

    /** Thousands of times the error of {@link Range#near}. */
    private static final double MARGIN_NANOS = 1e-4;

    private final RandomGenerator random;
    private long messages;

    public TransitTime(RandomGenerator random) {
        this.random = random;
    }

    /** From now on, gives the times of a network that has carried so many messages that it gets no faster. */
    void skipWarmUp() {
        messages = Long.MAX_VALUE / 2;
    }

    /** Returns the transit time of the next message. */
    public double nextMillis() {
        messages++;
        double quantile = random.nextDouble();
        return millis(quantile, COLD.at(quantile), WARM.at(quantile));
    }

    /** As {@link #nextMillis}, rounded down to nanoseconds. An estimate nearly always decides those. */
    public long nextNanos() {
        messages++;
        double quantile = random.nextDouble();
        double estimate = millis(quantile, COLD.near(quantile), WARM.near(quantile)) * 1e6;
        if ((long) (estimate - MARGIN_NANOS) == (long) (estimate + MARGIN_NANOS)) {
            return (long) estimate;
        }
        return (long) (millis(quantile, COLD.at(quantile), WARM.at(quantile)) * 1e6);
    }

    private double millis(double quantile, double cold, double warm) {
        if (messages <= COLD_MESSAGES || quantile >= SLOW_QUANTILE) {
            return cold;
        }
        return warm + (cold - warm) * COLD_MESSAGES / messages;
    }
}
