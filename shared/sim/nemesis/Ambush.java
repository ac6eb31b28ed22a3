package sim.nemesis;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import sim.engine.Departure;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Network;
import sim.fault.Chance;
import sim.fault.Fault;

/**
 * Hits a node while it works on a client's request, for long enough that the node gives up and the others go on without
 * it. The node cannot know whether the request has taken effect. A power loss comes with the reply instead,
 * when the nodes have just promised that it has.
 *
 * <p>Until the first ambush, the cluster is split in two, so that both halves start up on their own.
 */
final class Ambush implements Network.Interceptor {
    /** After the request, the node is hit while one of this many messages is on its way to it. */
    private static final int MAX_MESSAGES = 2;

    private static final Duration MIN_LENGTH = Duration.ofSeconds(3);
    private static final Duration MAX_LENGTH = Duration.ofSeconds(7);

    /** Nothing happens while all nodes are down. */
    private static final Duration POWER_LOSS_LENGTH = Duration.ofMillis(100);

    /** Lets the cluster get back to work before the next ambush. */
    private static final Duration GAP = Duration.ofSeconds(2);

    private final Engine engine;
    private final NodeFaults faults;
    private final RandomGenerator random;
    private final List<Fault> kinds;
    private long readyNanos;

    /** The node to hit next, or null. */
    private String target;

    private Fault kind;
    private int messagesLeft;

    Ambush(RecurringFault.Context context) {
        this.engine = context.engine();
        this.random = engine.randomness().stream("ambush", engine.loop()::nanoTime);
        this.faults = new NodeFaults(context, random);
        // A power loss seldom finds an unsynced write, so half of the runs spend all their time on it.
        boolean hasOnlyPowerLoss = faults.kinds().contains(Fault.POWER_LOSS)
                && engine.randomness().stream("ambush kinds").nextBoolean();
        this.kinds = hasOnlyPowerLoss ? List.of(Fault.POWER_LOSS) : faults.kinds();
        this.readyNanos = engine.loop().nanoTime() + MIN_LENGTH.toNanos();
        if (faults.kinds().contains(Fault.PARTITION)) {
            faults.split(MIN_LENGTH.toNanos());
        }
    }

    /** Only watches, and takes over no message. */
    @Override
    public boolean intercept(Departure departure) {
        Envelope envelope = departure.envelope();
        if (kinds.isEmpty() || departure.timeNanos() < readyNanos) {
            return false;
        }
        if (envelope.involvesClient() && engine.nodeIds().contains(envelope.dest())) {
            target = envelope.dest();
            kind = Chance.oneOf(kinds, random);
            messagesLeft = 1 + random.nextInt(MAX_MESSAGES);
        } else if (envelope.involvesClient() && envelope.src().equals(target)) {
            if (kind == Fault.POWER_LOSS && AimedFaults.isSuccessForClient(envelope, engine)) {
                strike(POWER_LOSS_LENGTH.toNanos());
            }
            target = null;
        } else if (envelope.dest().equals(target) && kind != Fault.POWER_LOSS) {
            messagesLeft--;
            if (messagesLeft == 0) {
                strike(random.nextLong(MIN_LENGTH.toNanos(), MAX_LENGTH.toNanos()));
            }
        }
        return false;
    }

    private void strike(long lengthNanos) {
        faults.strike(kind, target, 0, lengthNanos);
        readyNanos = engine.loop().nanoTime() + lengthNanos + GAP.toNanos();
        target = null;
    }
}
