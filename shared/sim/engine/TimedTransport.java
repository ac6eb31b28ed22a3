package sim.engine;

import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.random.RandomGenerator;
import node.Loop;
import sim.runtime.Randomness;

/** Delivers each message after a random time. */
public final class TimedTransport implements Transport {
    private final Loop loop;
    private final Latency latency;
    private final RandomGenerator random;
    private final Optional<TransitTime> transit;

    private TimedTransport(Loop loop, Latency latency, RandomGenerator random, Optional<TransitTime> transit) {
        this.loop = loop;
        this.latency = latency;
        this.random = random;
        this.transit = transit;
    }

    /** Returns a transport for virtual time, which adds a {@link TransitTime} to every message. */
    public static Transport simulated(Loop loop, Latency latency, Randomness randomness) {
        RandomGenerator random = randomness.stream("latency", loop::nanoTime);
        return new TimedTransport(loop, latency, random, Optional.of(new TransitTime(random)));
    }

    /** Returns a transport for real time, in which passing a message on takes time by itself. */
    public static Transport realTime(Loop loop, Latency latency, Randomness randomness) {
        return new TimedTransport(loop, latency, randomness.stream("latency", loop::nanoTime), Optional.empty());
    }

    @Override
    public void skipWarmUp() {
        transit.ifPresent(TransitTime::skipWarmUp);
    }

    @Override
    public boolean carry(Envelope envelope, long extraNanos, ObjLongConsumer<Envelope> mailbox) {
        long transitNanos = transit.isPresent() ? transit.get().nextNanos() : 0;
        loop.after(
                transitNanos + extraNanos,
                () -> mailbox.accept(envelope, envelope.involvesClient() ? 0 : latency.drawNanos(random)));
        return true;
    }
}
