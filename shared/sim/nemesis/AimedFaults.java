package sim.nemesis;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import sim.engine.Departure;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Network;
import sim.engine.Traffic;
import sim.fault.Act;
import sim.fault.Aim;
import sim.fault.Chance;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.Fault;

/**
 * Hits a node just after an {@linkplain Aim awkward moment}, which a fault at a random time would rarely do. Each
 * fault ends the previous one, so a leader that was cut off returns when its successor is hit.
 */
final class AimedFaults implements Network.Interceptor {
    private static final Set<Fault> OF_ONE_NODE =
            Set.of(Fault.PARTITION, Fault.ONE_WAY, Fault.PAUSE, Fault.CRASH, Fault.POWER_LOSS);

    /** A type of message is rare up to this share of the messages between servers. */
    private static final double RARE_SHARE = 0.05;

    /** From before the node's next messages arrive, to several round trips later. */
    private static final double MIN_DELAY_NANOS = 0.05e6;

    private static final double MAX_DELAY_NANOS = 50e6;

    /** The range of a fault's length, and of the time until the next one, in multiples of the faults' interval. */
    private static final double MIN_INTERVALS = 0.02;

    private static final double MAX_INTERVALS = 5;

    private final RecurringFault.Context context;
    private final Engine engine;
    private final List<Fault> kinds;
    private final RandomGenerator random;
    private final Map<String, Long> sentSinceLastFault = new TreeMap<>();
    private final Map<Aim, Long> readyNanos = new HashMap<>();
    private Act latest;

    AimedFaults(RecurringFault.Context context) {
        this.context = context;
        this.engine = context.engine();
        this.kinds =
                context.faults().kinds().stream().filter(OF_ONE_NODE::contains).toList();
        this.random = engine.randomness().stream("aimed faults", engine.loop()::nanoTime);
        engine.hints().onMoment(this::consider);
        readyNanos.put(Aim.BUSIEST_SENDER, engine.loop().nanoTime() + drawPeriodNanos());
    }

    /** Only watches, and takes over no message. */
    @Override
    public boolean intercept(Departure departure) {
        Envelope envelope = departure.envelope();
        if (envelope.involvesClient() || !engine.nodeIds().contains(envelope.src())) {
            return false;
        }
        sentSinceLastFault.merge(envelope.src(), 1L, Long::sum);
        if (isReady(Aim.BUSIEST_SENDER)) {
            String busiest = Collections.max(sentSinceLastFault.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            consider(Aim.BUSIEST_SENDER, busiest);
        }
        if (isReady(Aim.RARE_MESSAGE) && isRare(envelope.message().type())) {
            boolean hitsReceiver = random.nextBoolean() && engine.nodeIds().contains(envelope.dest());
            consider(Aim.RARE_MESSAGE, hitsReceiver ? envelope.dest() : envelope.src());
        }
        return false;
    }

    private boolean isRare(String type) {
        Traffic traffic = engine.network().traffic();
        return traffic.betweenServers(type) <= RARE_SHARE * traffic.servers();
    }

    private boolean isReady(Aim aim) {
        return context.faults().aims().contains(aim)
                && !kinds.isEmpty()
                && engine.loop().nanoTime() >= readyNanos.getOrDefault(aim, 0L);
    }

    private void consider(Aim aim, String node) {
        if (!isReady(aim) || context.isOver()) {
            return;
        }
        readyNanos.put(aim, engine.loop().nanoTime() + drawPeriodNanos());
        sentSinceLastFault.clear();
        Fault kind = kinds.get(random.nextInt(kinds.size()));
        Effect effect = effect(kind, node);
        long lengthNanos = drawPeriodNanos();
        long delayNanos = (long) Chance.logUniform(MIN_DELAY_NANOS, MAX_DELAY_NANOS, random);
        engine.loop().after(delayNanos, () -> strike(new Act(kind, engine.loop().nanoTime(), effect), lengthNanos));
    }

    private void strike(Act act, long lengthNanos) {
        if (context.isOver()) {
            return;
        }
        if (latest != null) {
            context.nemesis().end(latest);
        }
        latest = act;
        if (!context.faults().omitted().contains(act)) {
            context.nemesis().begin(act);
            engine.loop().after(lengthNanos, () -> context.nemesis().end(act));
        }
    }

    private long drawPeriodNanos() {
        double intervals = Chance.logUniform(MIN_INTERVALS, MAX_INTERVALS, random);
        return 1 + (long) (intervals * context.faults().interval().toNanos());
    }

    private Effect effect(Fault kind, String node) {
        return switch (kind) {
            case PARTITION -> Cut.off(node, engine.nodeIds());
            case ONE_WAY -> Cut.oneWay(node, engine.nodeIds(), random.nextBoolean());
            case PAUSE -> new Effect.Pause(node);
            case CRASH -> new Effect.Crash(node);
            case POWER_LOSS -> new Effect.PowerLoss();
            default -> throw new IllegalStateException(kind + " cannot be aimed at a node");
        };
    }
}
