package sim.nemesis;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import sim.engine.Departure;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Network;
import sim.fault.Act;
import sim.fault.Chance;
import sim.fault.Fault;
import sim.fault.FaultRates;
import sim.fault.Link;
import sim.fault.RandomFaults;
import sim.service.Services;

/** Loses, duplicates and delays messages between servers at random. A message's draw is the same whichever kinds are on. */
final class RandomMessageFaults implements Network.Interceptor {
    private static final int RECENT_LINKS = 50;
    private static final double CONTENTION_RATE = 0.15;
    private static final double MIN_CONTENTION_DELAY_NANOS = 2e6;

    private final Network network;
    private final RandomFaults faults;
    private final RandomGenerator random;
    private final Set<Fault> forced = EnumSet.noneOf(Fault.class);
    private final Deque<Link> recentLinks = new ArrayDeque<>();

    RandomMessageFaults(Engine engine, RandomFaults faults) {
        this.network = engine.network();
        this.faults = faults;
        this.random = engine.randomness().stream("fates", engine.loop()::nanoTime);
    }

    /** Applies a fault to the next message that it fits, so that sending few messages is no protection. */
    void forceNext(Fault kind) {
        forced.add(kind);
    }

    /** Returns the link of each recent message between servers. */
    List<Link> recentLinks() {
        return List.copyOf(recentLinks);
    }

    @Override
    public boolean intercept(Departure departure) {
        Envelope envelope = departure.envelope();
        if (envelope.involvesClient()) {
            return false;
        }
        rememberLink(envelope);
        double drawn = random.nextDouble();
        double delayQuantile = random.nextDouble();
        boolean isServiceReply = Services.IDS.contains(envelope.src());
        Optional<Act> fault = takeForced(isServiceReply)
                .or(() -> kindOf(drawn, isServiceReply))
                .filter(faults.kinds()::contains)
                .map(kind -> departure.fault(kind, delaysNanos(kind, delayQuantile)))
                .filter(act -> !faults.omitted().contains(act));
        fault.ifPresent(act -> network.apply(departure, act));
        return fault.isPresent();
    }

    private void rememberLink(Envelope envelope) {
        if (!envelope.src().equals(envelope.dest())) {
            if (recentLinks.size() == RECENT_LINKS) {
                recentLinks.removeFirst();
            }
            recentLinks.addLast(Link.between(envelope.src(), envelope.dest()));
        }
    }

    private Optional<Fault> takeForced(boolean isServiceReply) {
        for (Fault kind : forced) {
            if (isServiceReply || kind != Fault.SERVICE_TIMEOUT) {
                forced.remove(kind);
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    private Optional<Fault> kindOf(double drawn, boolean isServiceReply) {
        FaultRates rates = faults.rates();
        double bound = rates.loss();
        if (drawn < bound) {
            return Optional.of(Fault.LOSS);
        }
        bound += rates.duplication();
        if (drawn < bound) {
            return Optional.of(Fault.DUPLICATION);
        }
        bound += rates.reordering();
        if (drawn < bound) {
            return Optional.of(Fault.REORDERING);
        }
        bound += rates.serviceTimeout();
        if (drawn < bound) {
            return isServiceReply ? Optional.of(Fault.SERVICE_TIMEOUT) : Optional.empty();
        }
        return drawn < bound + CONTENTION_RATE ? Optional.of(Fault.CONTENTION) : Optional.empty();
    }

    private List<Long> delaysNanos(Fault kind, double quantile) {
        FaultRates rates = faults.rates();
        long delayNanos = (long)
                Chance.logUniform(rates.minDelay().toNanos(), rates.maxDelay().toNanos(), quantile);
        return switch (kind) {
            case DUPLICATION -> List.of(0L, delayNanos);
            case REORDERING -> List.of(delayNanos);
            case CONTENTION -> List.of(contentionDelayNanos(quantile));
            default -> List.of();
        };
    }

    /** Squaring favours short delays, which reorder the steps of a race without slowing the run much. */
    private static long contentionDelayNanos(double quantile) {
        long maxNanos = Fault.MAX_CONTENTION_DELAY.toNanos();
        return (long) Chance.logUniform(MIN_CONTENTION_DELAY_NANOS, maxNanos, quantile * quantile);
    }
}
