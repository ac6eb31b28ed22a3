package bench.check;

import bench.explain.Explanation;
import bench.explain.ExplanationText;
import bench.explain.Investigation.Found;
import bench.report.html.ReportedRun;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import node.Node;
import sim.event.Trace;

/** Gathers what the HTML report of a run shows. */
public final class Reports {
    /** Recording state is the slow part of a report. This many values cover a few seconds of work. */
    private static final long MAX_STATE_VALUES = 10_000_000;

    private Reports() {}

    /**
     * Returns a run in real time, as it was recorded.
     *
     * @param explanation is shown only if it is about this run; may be null
     */
    public static ReportedRun ofRecorded(String subject, Outcome outcome, Explanation explanation, String replay) {
        ReportedRun run = ReportedRun.of(subject, replay, outcome, outcome.trace());
        boolean isExplained =
                explanation != null && explanation.seed() == outcome.seed() && outcome.failsFor(explanation.anomaly());
        return isExplained ? run.explainedBy(explanation) : run;
    }

    /** Returns the simulated run that an explanation is about, which usually has been shrunk. */
    public static ReportedRun ofExplained(NodeCheck.Simulated node, Found found) throws SourceProblem {
        return ofExplained(node, found, " To see the whole run, add --no-story to the command.");
    }

    /** @param ifShrunk follows the note that says that the run has been shrunk */
    public static ReportedRun ofExplained(NodeCheck.Simulated node, Found found, String ifShrunk) throws SourceProblem {
        Explanation explanation = found.explanation();
        ReportedRun run = ReportedRun.of(
                        explanation.subject(), explanation.replay(), found.outcome(), Optional.of(found.trace()))
                .withSources(sources(node.source()))
                .explainedBy(explanation);
        if (explanation.shrunk() == null) {
            return run;
        }
        return run.withNote("This page shows the failing run " + ExplanationText.summary(explanation) + "." + ifShrunk);
    }

    /** Returns a whole simulated run. It is made again, this time with a trace. */
    public static ReportedRun ofSimulated(String subject, NodeCheck.Simulated node, DecisiveRun judged, String replay)
            throws SourceProblem {
        var trace = new Trace(MAX_STATE_VALUES);
        Outcome traced = repeat(node.source().loadProbed(), judged, trace);
        if (!isSameRun(judged.outcome(), traced)) { // Probes can make a busy handler look like an endless loop.
            trace = Trace.withoutStates();
            traced = repeat(node.nodes(), judged, trace);
        }
        boolean isSame = isSameRun(judged.outcome(), traced);
        // Only the judged run has the anomalies that come from the source, or from comparing two runs.
        Outcome shown =
                isSame ? traced.withOnly(judged.outcome().anomalies()) : withFlawsOfSource(traced, judged.outcome());
        ReportedRun run =
                ReportedRun.of(subject, replay, shown, Optional.of(trace)).withSources(sources(node.source()));
        return isSame
                ? run
                : run.withNote("The node behaved differently when this seed was repeated, so this page shows the"
                        + " repetition, not the run that was judged.");
    }

    private static Outcome withFlawsOfSource(Outcome repeated, Outcome judged) {
        var anomalies = new ArrayList<>(repeated.anomalies());
        judged.anomalies().stream().filter(Simulation::isOfTheSource).forEach(anomalies::add);
        return repeated.withOnly(anomalies);
    }

    private static Outcome repeat(Supplier<Node> nodes, DecisiveRun run, Trace trace) {
        var workload = run.trial().workload();
        return Simulation.run(nodes, workload, run.trial(), run.outcome().seed(), trace);
    }

    /** How far a failing node gets before it is stopped can depend on the machine, so its counts may differ. */
    private static boolean isSameRun(Outcome judged, Outcome repeated) {
        if (judged.hasNodeFailure() || repeated.hasNodeFailure()) {
            return judged.hasNodeFailure() && repeated.hasNodeFailure();
        }
        return judged.stats().equals(repeated.stats());
    }

    private static List<NodeSource> sources(NodeSource source) throws SourceProblem {
        var sources = new ArrayList<>(List.of(source));
        sources.addAll(source.companions());
        return sources;
    }
}
