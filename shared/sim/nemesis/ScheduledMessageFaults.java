package sim.nemesis;

import java.util.ArrayList;
import java.util.List;
import sim.engine.Departure;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Network;
import sim.fault.FaultSchedule.OnMessage;

/** Applies the faults of single messages that a schedule lists. */
final class ScheduledMessageFaults implements Network.Interceptor {
    private static final class Pending {
        private final OnMessage fault;
        private int seen;

        Pending(OnMessage fault) {
            this.fault = fault;
        }

        boolean isOnLinkOf(Envelope envelope) {
            return fault.fate().src().equals(envelope.src())
                    && fault.fate().dest().equals(envelope.dest());
        }
    }

    private final Network network;
    private final long originNanos;
    private final List<Pending> pending = new ArrayList<>();

    /** The faults must be in the order of their times, which count from now. */
    ScheduledMessageFaults(Engine engine, List<OnMessage> faults) {
        this.network = engine.network();
        this.originNanos = engine.loop().nanoTime();
        faults.forEach(fault -> pending.add(new Pending(fault)));
    }

    @Override
    public boolean intercept(Departure departure) {
        Pending chosen = null;
        for (Pending candidate : pending) {
            if (originNanos + candidate.fault.start().toNanos() > departure.timeNanos()) {
                break;
            }
            if (candidate.isOnLinkOf(departure.envelope())) {
                if (chosen == null && candidate.seen >= candidate.fault.skip()) {
                    chosen = candidate;
                }
                candidate.seen++;
            }
        }
        if (chosen == null) {
            return false;
        }
        pending.remove(chosen);
        network.apply(
                departure,
                departure.fault(chosen.fault.fault(), chosen.fault.fate().delaysNanos()));
        return true;
    }
}
