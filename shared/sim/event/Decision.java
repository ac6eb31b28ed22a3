package sim.event;

import java.util.List;
import sim.runtime.Probes.Action;

/**
 * A branch in a node's code went the way that skips a store or a send.
 *
 * @param event the index of the next event in the trace
 * @param condition Java source with {@code %s} for each operand, such as {@code %s > %s}
 * @param operands their values, in the words of {@link Event.Changed}
 * @param held the value of the condition
 * @param skipped what did not run, such as {@code the call of `put`}
 */
public record Decision(
        int event,
        Place place,
        String condition,
        List<String> operands,
        boolean held,
        Action action,
        String skipped,
        Place skippedPlace) {}
