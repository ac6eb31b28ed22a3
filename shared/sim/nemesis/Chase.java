package sim.nemesis;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import sim.engine.Departure;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Network;
import sim.fault.Aim;
import sim.fault.Chance;
import sim.fault.Fault;

/**
 * Hits the node with the latest awkward moment, and holds the fault until the next such node is hit. So each new leader
 * is cut off, and returns when its successor is. A chase counts messages instead of time, and therefore keeps pace with
 * the nodes, whatever their timeouts are.
 *
 * <p>If the nodes mark nothing, half of the chases follow the receivers of rare messages. The others hit each new hub
 * as soon as a client has been served, since only the loss of an acknowledged operation shows from the outside.
 */
final class Chase implements Network.Interceptor {
    /** The node is hit while one of its next messages is in flight: often the first, and at times after some work. */
    private static final double MAX_MESSAGES = 30;

    /** Ends a fault after which no node takes over. */
    private static final Duration MAX_LENGTH = Duration.ofSeconds(5);

    private final Engine engine;
    private final NodeFaults faults;
    private final List<Fault> kinds;
    private final RandomGenerator random;
    private final Hubs hubs;
    private final boolean followsHubs;
    private boolean hasSeenMark;

    /** The node to hit next, or null. */
    private String target;

    private long messagesLeft;

    Chase(RecurringFault.Context context) {
        this.engine = context.engine();
        this.random = engine.randomness().stream("chase", engine.loop()::nanoTime);
        this.faults = new NodeFaults(context, random);
        this.kinds =
                faults.kinds().stream().filter(kind -> kind != Fault.POWER_LOSS).toList();
        this.hubs = new Hubs(engine.nodeIds().size());
        this.followsHubs = engine.randomness().stream("chase of hubs").nextBoolean();
        engine.hints().onMoment((aim, node) -> {
            if (aim == Aim.MARK) {
                hasSeenMark = true;
                follow(node);
            }
        });
    }

    /** Only watches, and takes over no message. */
    @Override
    public boolean intercept(Departure departure) {
        Envelope envelope = departure.envelope();
        if (kinds.isEmpty() || !engine.nodeIds().contains(envelope.src())) {
            return false;
        }
        if (followsHubs && !hasSeenMark) {
            watchForHub(envelope);
        } else if (!envelope.involvesClient()) {
            watchForTarget(envelope);
        }
        return false;
    }

    private void watchForHub(Envelope envelope) {
        if (!envelope.involvesClient()) {
            hubs.countMessageFrom(envelope.src());
        } else if (AimedFaults.isSuccessForClient(envelope, engine)) {
            hubs.takeNext().ifPresent(this::strike);
        }
    }

    private void watchForTarget(Envelope envelope) {
        if (envelope.src().equals(target)) {
            messagesLeft--;
            if (messagesLeft == 0) {
                target = null;
                strike(envelope.src());
            }
        } else if (!hasSeenMark
                && AimedFaults.isRare(envelope, engine)
                && engine.nodeIds().contains(envelope.dest())) {
            follow(envelope.dest());
        }
    }

    private void strike(String node) {
        faults.strike(Chance.oneOf(kinds, random), node, 0, MAX_LENGTH.toNanos());
    }

    private void follow(String node) {
        target = node;
        messagesLeft = (long) Chance.logUniform(1, MAX_MESSAGES, random);
    }
}
