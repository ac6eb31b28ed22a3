package bench.checker;

import bench.history.History;
import java.util.Set;

/**
 * A pure function from a history to what is to be said of it. Knows nothing of nodes, networks or time outside the history.
 *
 * <p>A checker follows three rules:
 *
 * <ul>
 *   <li>Give the node the benefit of the doubt. A write that timed out may have happened, so a read may return its value
 *       but does not have to.
 *   <li>Explain each anomaly to a reader who has not seen the checker. Say which client saw what, when, and why that is
 *       wrong.
 *   <li>Report a vacuous history. If no write was acknowledged, no node could have lost one.
 * </ul>
 *
 * <p>The explanation of a failure starts from the anomaly's {@link Evidence}. Name the operation with the wrong reply
 * last, and pass the value that it lacks to {@link Evidence#ofValue}. The judge then follows that value from the client's
 * write through the nodes' messages and fields. If the evidence names no value, the judge follows the only number that
 * was written, provided that the reply contains no number but 0. Otherwise it reports the reply and the last state change
 * before it.
 *
 * <p>To add an anomaly to a built-in checker, follow the first lines of {@code challenges/exercises/anomalies.toml}. The
 * checker of your own workload may use any names.
 */
public interface Checker<A> {
    Findings check(History<A> history);

    /** The types of all anomalies that it may find. */
    Set<String> anomalies();
}
