package bench.explain;

import bench.explain.Explanation.Line;
import bench.explain.graph.Phrases;
import bench.history.Operation;

/** The few events of a run that matter for a finding. */
public final class Timeline {
    private Timeline() {}

    /** Returns what a client did, from the history alone. A result for several keys is narrowed to {@code key}. */
    public static Line line(Operation<?> operation, Object key) {
        long nanos = operation.startNanos();
        var outcome = operation.isOk() ? "" : operation.isFailed() ? "failed" : "outcome unknown";
        var client = operation.invocation().client();
        return new Line(Phrases.time(nanos), nanos / 1e6, client, Phrases.operation(operation, key), outcome);
    }
}
