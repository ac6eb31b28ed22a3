package bench.explain;

import bench.explain.Diagnosis.Heading;
import bench.explain.Investigation.Found;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.limits.MissedLimit;
import bench.run.Failure;
import java.util.Optional;
import sim.event.Trace;

/**
 * Explains the failure of processes from the messages that the judge carried. Such a run cannot be repeated exactly, so
 * it is neither shrunk nor tested by re-runs, and there are no source lines.
 */
public final class WireInvestigation {
    private WireInvestigation() {}

    /**
     * @param failure its outcome has a complete trace
     * @param replay the command that runs the same seed again
     */
    public static Found investigate(String subject, Failure failure, String replay) {
        Trace trace = failure.outcome().trace().orElseThrow();
        var graph = EventGraph.of(failure.outcome().history(), trace);
        var run = new FailedRun(failure.outcome().gravest(), graph, Optional.empty());
        Optional<MissedLimit> limit = MissedLimit.isLimit(run.anomaly().type())
                ? Optional.of(MissedLimit.of(failure, graph))
                : Optional.empty();
        var finding = limit.map(MissedLimit::finding).orElseGet(() -> Analyses.of(run));
        var overrun = limit.map(MissedLimit::overrun).orElse(null);
        var diagnosis = new Diagnosis(
                run,
                finding,
                Optional.empty(),
                QuotedLines.NONE,
                failure.trial().options().note());
        var explanation =
                diagnosis.explanation(new Heading(subject, failure.seed(), replay, null, overrun), FieldTable.EMPTY);
        return new Found(explanation, failure.outcome(), trace, failure, Optional.empty());
    }
}
