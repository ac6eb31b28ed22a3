package sim.engine;

import java.util.random.RandomGenerator;

/** The network latency between servers, which is drawn in whole milliseconds as in Maelstrom. Clients have none. */
public record Latency(double meanMillis, Distribution distribution) {
    public static final Latency NONE = new Latency(0, Distribution.CONSTANT);

    /** The distributions of Maelstrom's {@code --latency-dist}. */
    public enum Distribution {
        CONSTANT,
        UNIFORM,
        EXPONENTIAL
    }

    public Latency {
        if (!(meanMillis >= 0)) {
            throw new IllegalArgumentException("the latency must not be negative, but it is " + meanMillis + " ms");
        }
    }

    long drawNanos(RandomGenerator random) {
        if (meanMillis == 0) {
            return 0;
        }
        double millis = switch (distribution) {
            case CONSTANT -> meanMillis;
            case UNIFORM -> random.nextDouble(2 * meanMillis);
            case EXPONENTIAL -> -meanMillis * StrictMath.log(1 - random.nextDouble());
        };
        return (long) (Math.floor(millis) * 1e6);
    }
}
