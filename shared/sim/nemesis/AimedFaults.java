package sim.nemesis;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import sim.engine.Departure;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Network;
import sim.engine.Traffic;
import sim.fault.Aim;
import sim.fault.Chance;
import sim.fault.Fault;

/**
 * Hits a node just after an {@linkplain Aim awkward moment}, which a fault at a random time would rarely do. Each
 * fault ends the previous one, so a leader that was cut off returns when its successor is hit.
 */
final class AimedFaults implements Network.Interceptor {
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
    private final NodeFaults faults;
    private final RandomGenerator random;
    private final Map<String, Long> sentSinceLastFault = new TreeMap<>();
    private final Map<Aim, Long> readyNanos = new HashMap<>();

    AimedFaults(RecurringFault.Context context) {
        this.context = context;
        this.engine = context.engine();
        this.random = engine.randomness().stream("aimed faults", engine.loop()::nanoTime);
        this.faults = new NodeFaults(context, random);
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
        if (isReady(Aim.RARE_MESSAGE) && isRare(envelope, engine)) {
            boolean hitsReceiver = random.nextBoolean() && engine.nodeIds().contains(envelope.dest());
            consider(Aim.RARE_MESSAGE, hitsReceiver ? envelope.dest() : envelope.src());
        }
        return false;
    }

    static boolean isRare(Envelope envelope, Engine engine) {
        Traffic traffic = engine.network().traffic();
        return traffic.betweenServers(envelope.message().type()) <= RARE_SHARE * traffic.servers();
    }

    static boolean isSuccessForClient(Envelope envelope, Engine engine) {
        return envelope.involvesClient()
                && engine.nodeIds().contains(envelope.src())
                && !envelope.message().type().equals("error");
    }

    static boolean isSuccess(Envelope envelope) {
        return envelope.message().inReplyTo() != null
                && !envelope.message().type().equals("error");
    }

    private boolean isReady(Aim aim) {
        return context.faults().aims().contains(aim)
                && !faults.kinds().isEmpty()
                && engine.loop().nanoTime() >= readyNanos.getOrDefault(aim, 0L);
    }

    private void consider(Aim aim, String node) {
        if (!isReady(aim) || context.isOver()) {
            return;
        }
        readyNanos.put(aim, engine.loop().nanoTime() + drawPeriodNanos());
        sentSinceLastFault.clear();
        Fault kind = Chance.oneOf(faults.kinds(), random);
        long lengthNanos = drawPeriodNanos();
        long delayNanos = (long) Chance.logUniform(MIN_DELAY_NANOS, MAX_DELAY_NANOS, random);
        faults.strike(kind, node, delayNanos, lengthNanos);
    }

    private long drawPeriodNanos() {
        double intervals = Chance.logUniform(MIN_INTERVALS, MAX_INTERVALS, random);
        return 1 + (long) (intervals * context.faults().interval().toNanos());
    }
}
