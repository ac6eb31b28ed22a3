package bench.explain;

import bench.explain.finding.Facts;
import bench.explain.finding.Finding;
import bench.explain.flow.DataFlow;
import bench.explain.graph.FailedRun;
import bench.explain.waits.FailedRequests;
import java.util.List;

/** Chooses the analysis for an anomaly. */
final class Analyses {
    private static final String NO_FINDING =
            "The judge could not trace this failure to a cause. The timeline shows the operations that prove it.";

    private Analyses() {}

    static Finding of(FailedRun run) {
        return FailedRequests.analyse(run).or(() -> DataFlow.analyse(run)).orElseGet(() -> {
            var facts = new Facts(run.graph()).say(NO_FINDING);
            run.evidence().reversed().forEach(each -> each.reply().ifPresent(reply -> facts.cite(reply.sent())));
            return facts.toFinding(List.of());
        });
    }
}
