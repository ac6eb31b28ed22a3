package bench.explain;

import bench.checker.Anomaly;
import bench.explain.finding.Finding;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.run.Outcome;
import java.util.Optional;
import java.util.function.Function;
import sim.event.Trace;

/** A failed run, and the analysis that a test applies to it. */
record TracedFailure(Anomaly anomaly, Outcome outcome, Trace trace, Function<FailedRun, Optional<Finding>> analysis) {
    Finding finding() {
        return analyse(trace);
    }

    EventGraph graph() {
        return EventGraph.of(outcome.history(), trace);
    }

    String advice() {
        return finding().cause().orElseThrow().advice(graph());
    }

    /** Returns what the analysis would find if the nodes were processes. */
    Finding fromWire() {
        return analyse(Wire.of(trace));
    }

    private Finding analyse(Trace events) {
        EventGraph graph = EventGraph.of(outcome.history(), events);
        return analysis.apply(new FailedRun(anomaly, graph, Optional.empty())).orElseThrow();
    }
}
