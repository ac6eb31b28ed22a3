package bench.explain;

import bench.explain.finding.Finding;
import bench.explain.flow.DataFlow;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedOperation;
import bench.explain.waits.FailedRequests;
import bench.trace.Place;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Chooses the analysis for an anomaly. */
final class Analyses {
    /** Each returns nothing for an anomaly that is not of its kind. */
    private static final List<Function<FailedRun, Optional<Finding>>> ALL =
            List.of(FailedRequests::analyse, DataFlow::analyse);

    private static final String NO_FINDING =
            "The judge could not trace this failure to a cause. The timeline shows the operations that prove it.";

    private Analyses() {}

    static Finding of(FailedRun run) {
        return ALL.stream()
                .flatMap(analysis -> analysis.apply(run).stream())
                .findFirst()
                .orElseGet(() -> new Finding(Optional.empty(), NO_FINDING, List.of(), List.of(), replyLines(run)));
    }

    private static List<Place> replyLines(FailedRun run) {
        return run.evidence().reversed().stream()
                .map(TracedOperation::reply)
                .flatMap(reply -> reply.flatMap(message -> message.place()).stream())
                .distinct()
                .toList();
    }
}
