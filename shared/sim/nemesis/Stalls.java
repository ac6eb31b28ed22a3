package sim.nemesis;

import java.time.Duration;
import java.util.random.RandomGenerator;
import sim.engine.Departure;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Network;
import sim.fault.Fault;

/**
 * Pauses a node in the middle of a client's request, while a peer's reply is on its way to it. The pause lasts for one
 * interval, so that the peers may give up on the request although the client is still waiting.
 */
final class Stalls implements Network.Interceptor {
    private static final Duration GAP = Duration.ofSeconds(1);

    /** Most requests get one reply, but those with several steps have more to get wrong. */
    private static final double CHANCE_AT_FIRST_REPLY = 0.1;

    private static final double CHANCE_AT_LATER_REPLY = 0.7;

    private final RandomGenerator random;
    private final NodeFaults faults;
    private final long lengthNanos;
    private long readyNanos;
    private double chance;

    /** The receiver of the latest message from or to a client. */
    private String target = "";

    Stalls(RecurringFault.Context context) {
        Engine engine = context.engine();
        this.random = engine.randomness().stream("stalls", engine.loop()::nanoTime);
        this.faults = new NodeFaults(context, random);
        this.lengthNanos = context.faults().interval().toNanos();
    }

    /** Only watches, and takes over no message. */
    @Override
    public boolean intercept(Departure departure) {
        Envelope envelope = departure.envelope();
        if (envelope.involvesClient()) {
            target = envelope.dest();
            chance = CHANCE_AT_FIRST_REPLY;
        } else if (departure.timeNanos() >= readyNanos
                && envelope.dest().equals(target)
                && AimedFaults.isSuccess(envelope)) {
            if (random.nextDouble() < chance) {
                faults.strike(Fault.PAUSE, target, 0, lengthNanos);
                readyNanos = departure.timeNanos() + lengthNanos + GAP.toNanos();
            }
            chance = CHANCE_AT_LATER_REPLY;
        }
        return false;
    }
}
