package bench.explain.finding;

import java.util.List;
import java.util.Optional;
import sim.event.Place;

/**
 * What an analysis found in the event graph.
 *
 * @param cause the general pattern that the facts match, if any
 * @param statement the facts, followed by a line for each recorded step. It stays true if a re-run refutes the cause.
 * @param events the events for the timeline, most important first. A send stands for its message and its reply. The
 *     timeline adds the operations of the checker's evidence.
 * @param culprits the sends and state changes that a diagram highlights
 * @param lines source lines, most suspect first
 */
public record Finding(
        Optional<Cause> cause, String statement, List<Integer> events, List<Integer> culprits, List<Place> lines) {
    /** Returns the same facts without a cause, and so without advice. */
    public Finding withoutCause() {
        return new Finding(Optional.empty(), statement, events, culprits, lines);
    }
}
