package bench.world;

import bench.workload.Options.LatencyDist;
import java.util.random.RandomGenerator;

/**
 * How long messages take: between servers, the latency that Maelstrom would draw, in whole milliseconds; and in a simulated
 * run, for every message, a {@link TransitTime} as well.
 */
public final class Latency {
    private final double meanMillis;
    private final LatencyDist dist;
    private final boolean simulated;
    private final RandomGenerator random;
    private final TransitTime transitTime;

    /** @param simulated whether time is virtual, so that passing a message on takes none by itself */
    public Latency(double meanMillis, LatencyDist dist, boolean simulated, RandomGenerator random) {
        this.meanMillis = meanMillis;
        this.dist = dist;
        this.simulated = simulated;
        this.random = random;
        this.transitTime = new TransitTime(random);
    }

    /** How long a message is under way, if nothing delays it. */
    long drawTransitNanos() {
        return simulated ? (long) (transitTime.nextMillis() * 1e6) : 0;
    }

    /** How long it is delayed then. */
    long drawNanos(Envelope envelope) {
        return envelope.involvesClient() ? 0 : (long) (drawMillis() * 1e6);
    }

    private double drawMillis() {
        if (meanMillis == 0) return 0;
        return Math.floor(
                switch (dist) {
                    case CONSTANT -> meanMillis;
                    case UNIFORM -> random.nextDouble(2 * meanMillis);
                    case EXPONENTIAL -> -meanMillis * StrictMath.log(1 - random.nextDouble());
                });
    }
}
