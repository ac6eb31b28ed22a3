package bench.explain;

import bench.explain.finding.Advice;
import bench.explain.finding.Cause;
import bench.explain.finding.DecidingSteps;
import bench.explain.finding.Facts;
import bench.explain.finding.Finding;
import bench.explain.flow.BrokenInvariant;
import bench.explain.flow.DataFlow;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.Words;
import bench.explain.waits.FailedRequests;
import bench.explain.waits.Stall;
import java.util.List;
import java.util.Optional;

/** Chooses the analysis for an anomaly. */
final class Analyses {
    private Analyses() {}

    static Finding of(FailedRun run) {
        Optional<Finding> ofInvariant =
                run.anomaly().breaksInvariant() ? BrokenInvariant.analyse(run.graph()) : Optional.empty();
        return ofInvariant
                .or(() -> Stall.analyse(run))
                .or(() -> FailedRequests.analyse(run))
                .or(() -> DataFlow.analyse(run))
                .orElseGet(() -> new Facts(run.graph()).toFinding(List.of()));
    }

    /** Adds the first line at which {@code ==} told equal strings or numbers apart, which a node never means to do. */
    static Finding withIdentityComparison(EventGraph graph, Finding finding) {
        boolean isLoop = finding.cause().equals(Optional.of(Cause.LOOP));
        String opening = isLoop ? "" : finding.statement().lines().findFirst().orElse("");
        return graph.trace().toldApart().entrySet().stream()
                .findFirst()
                .map(first -> new Finding(
                        Optional.of(Cause.COMPARED_BY_IDENTITY),
                        Optional.of(Advice.USE_EQUALS),
                        "%s The comparison%s took two `%s` objects with the value %s to be different."
                                .formatted(
                                        opening,
                                        graph.where(first.getKey()),
                                        first.getValue().getClass().getSimpleName(),
                                        Words.quote(first.getValue().toString()))
                                .strip(),
                        true,
                        finding.events(),
                        finding.culprits(),
                        Optional.empty(),
                        DecidingSteps.NONE))
                .orElse(finding);
    }
}
