package bench.explain;

import bench.checker.Anomaly;
import bench.explain.finding.Facts;
import bench.explain.finding.Finding;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.run.Outcome;
import bench.slice.Recording;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import sim.event.Trace;

/** A failed run, and the analysis that a test applies to it. */
record TracedFailure(
        Anomaly anomaly,
        Outcome outcome,
        Trace trace,
        Optional<Recording> recording,
        Function<FailedRun, Optional<Finding>> analysis) {
    Finding finding() {
        return analyse(graph());
    }

    EventGraph graph() {
        return EventGraph.of(outcome.history(), trace, recording);
    }

    /** Returns the trace that a reader gets if the analysis finds nothing, with single spaces. */
    String traceWithoutDiagnosis() {
        var run = new FailedRun(anomaly, graph(), Optional.empty());
        List<Explanation.Line> rows = Timeline.of(run, new Facts(run.graph()).toFinding(List.of()), true);
        return String.join(" ", ExplanationText.inColumns(rows)).replaceAll(" +", " ");
    }

    /** Returns what the analysis would find if the nodes were processes. */
    Finding fromWire() {
        return analyse(EventGraph.of(outcome.history(), Wire.of(trace)));
    }

    private Finding analyse(EventGraph graph) {
        return analysis.apply(new FailedRun(anomaly, graph, Optional.empty())).orElseThrow();
    }
}
