package sim.engine;

import java.util.List;
import sim.fault.Act;
import sim.fault.Effect;
import sim.fault.Fault;

/**
 * A message that has just been sent.
 *
 * @param skip how many messages were sent over the same link in the same instant before it
 */
public record Departure(Envelope envelope, long timeNanos, int skip) {
    /** Returns a fault of this message. One copy arrives for each delay, so without any the message is lost. */
    public Act fault(Fault kind, List<Long> delaysNanos) {
        return new Act(kind, timeNanos, new Effect.Fate(envelope.src(), envelope.dest(), delaysNanos));
    }
}
