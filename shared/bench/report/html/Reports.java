package bench.report.html;

import bench.check.CheckResult;
import bench.check.Run;
import bench.check.SimulatedRunner;
import bench.check.TracedRun;
import bench.check.UnusedHandlers;
import bench.explain.Explanation;
import bench.explain.ExplanationText;
import bench.explain.Investigation.Found;
import bench.run.Outcome;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sim.event.Trace;

/** Gathers what the HTML report of a check shows: the explained run, or else the decisive one. */
public final class Reports {
    /** Recording state is the slow part of a report. This many values cover a few seconds of work. */
    private static final long MAX_STATE_VALUES = 10_000_000;

    private Reports() {}

    public static ReportedRun of(CheckResult result) throws SourceProblem {
        return of(result, " To see the whole run, add --no-story to the command.");
    }

    /** @param ifShrunk follows the note that says that the run has been shrunk */
    public static ReportedRun of(CheckResult result, String ifShrunk) throws SourceProblem {
        ReportedRun run = decisiveRun(result, ifShrunk);
        for (String note : UnusedHandlers.of(result)) {
            run = run.withNote("Note: " + note + ".");
        }
        return run;
    }

    private static ReportedRun decisiveRun(CheckResult result, String ifShrunk) throws SourceProblem {
        Run run = result.decisiveRun().orElseThrow();
        String name = result.request().target().name();
        String replay = result.replay(run);
        Optional<SimulatedRunner> node = result.request().subject().simulator();
        if (result.explanation().isPresent()) {
            Found found = result.explanation().get();
            Explanation explanation = found.explanation();
            ReportedRun explained = ReportedRun.of(name, replay, found.outcome(), Optional.of(found.trace()))
                    .withSources(sources(node))
                    .explainedBy(explanation, found.recording());
            if (explanation.shrunk() == null) {
                return explained;
            }
            return explained.withNote(
                    "This page shows the failing run " + ExplanationText.summary(explanation) + "." + ifShrunk);
        }
        if (node.isEmpty()) {
            Outcome outcome = result.isCutShort() ? run.outcome().vacuous(CheckResult.INTERRUPTED) : run.outcome();
            return ReportedRun.of(name, replay, outcome, outcome.trace());
        }
        TracedRun traced = TracedRun.of(node.get(), run, new Trace(MAX_STATE_VALUES));
        ReportedRun repeated = ReportedRun.of(name, replay, traced.outcome(), Optional.of(traced.trace()))
                .withSources(sources(node));
        if (traced.isFaithful()) {
            return repeated;
        }
        return repeated.withNote("The node behaved differently when this seed was repeated, so this page shows the"
                + " repetition, not the run that was judged.");
    }

    private static List<NodeSource> sources(Optional<SimulatedRunner> node) throws SourceProblem {
        var sources = new ArrayList<NodeSource>();
        if (node.isPresent()) {
            sources.add(node.get().source());
            sources.addAll(node.get().source().companions());
        }
        return sources;
    }
}
