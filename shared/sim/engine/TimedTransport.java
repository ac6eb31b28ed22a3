package sim.engine;

import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.random.RandomGenerator;
import node.Loop;
import sim.runtime.Randomness;

/** Delivers each message after a random time. */
public final class TimedTransport implements Transport {
    private final Loop loop;
    private final Latency latency;
    private final RandomGenerator random;
    private final LongSupplier transitNanos;

    private TimedTransport(Loop loop, Latency latency, RandomGenerator random, LongSupplier transitNanos) {
        this.loop = loop;
        this.latency = latency;
        this.random = random;
        this.transitNanos = transitNanos;
    }

    /** Returns a transport for virtual time, which adds a {@link TransitTime} to every message. */
    public static Transport simulated(Loop loop, Latency latency, Randomness randomness) {
        RandomGenerator random = randomness.stream("latency", loop::nanoTime);
        return new TimedTransport(loop, latency, random, new TransitTime(random)::nextNanos);
    }

    /** As {@link #simulated}, but without the warm-up, which would make a run look faster for having more messages. */
    public static Transport warm(Loop loop, Latency latency, Randomness randomness) {
        RandomGenerator random = randomness.stream("latency", loop::nanoTime);
        return new TimedTransport(loop, latency, random, TransitTime.warm(random)::nextNanos);
    }

    /** Returns a transport for real time, in which passing a message on takes time by itself. */
    public static Transport realTime(Loop loop, Latency latency, Randomness randomness) {
        return new TimedTransport(loop, latency, randomness.stream("latency", loop::nanoTime), () -> 0);
    }

    @Override
    public boolean carry(Envelope envelope, long extraNanos, ObjLongConsumer<Envelope> mailbox) {
        loop.after(
                transitNanos.getAsLong() + extraNanos,
                () -> mailbox.accept(envelope, envelope.involvesClient() ? 0 : latency.drawNanos(random)));
        return true;
    }
}
