package bench.explain.graph;

import bench.checker.Anomaly;
import java.util.List;
import java.util.Optional;

/**
 * The input of every analysis.
 *
 * @param anomaly what is to be explained, with the checker's evidence
 * @param idle the same run without any client operation, which shows what the nodes do anyway
 */
public record FailedRun(Anomaly anomaly, EventGraph graph, Optional<EventGraph> idle) {
    /** Returns the operations that the checker names, in its order. */
    public List<TracedOperation> evidence() {
        return anomaly.evidence().lines().stream()
                .flatMap(line -> graph.operationAt(line).stream())
                .distinct()
                .toList();
    }
}
