package bench.report.html;

import bench.explain.Explanation;
import bench.run.Outcome;
import bench.slice.Recording;
import bench.source.NodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sim.event.Trace;

/**
 * One run, with everything that its report shows.
 *
 * @param subject the stage or file that was judged
 * @param replay the command that repeats the run
 * @param outcome the run, with its history
 * @param trace the events of that same run; without them the report shows only the clients' operations
 * @param sources the node's source files; empty if the node is a program
 * @param notes sentences that tell the reader which run this is, or what is missing from it
 */
public record ReportedRun(
        String subject,
        String replay,
        Outcome outcome,
        Optional<Trace> trace,
        List<NodeSource> sources,
        Optional<Explanation> explanation,
        Optional<Recording> recording,
        List<String> notes) {
    /** Returns a run without sources, an explanation or notes. */
    public static ReportedRun of(String subject, String replay, Outcome outcome, Optional<Trace> trace) {
        return new ReportedRun(
                subject, replay, outcome, trace, List.of(), Optional.empty(), Optional.empty(), List.of());
    }

    public ReportedRun withSources(List<NodeSource> files) {
        return new ReportedRun(subject, replay, outcome, trace, List.copyOf(files), explanation, recording, notes);
    }

    /** Returns this run with an explanation, whose message numbers and times must be those of this run's trace. */
    public ReportedRun explainedBy(Explanation explained, Optional<Recording> recorded) {
        return new ReportedRun(subject, replay, outcome, trace, sources, Optional.of(explained), recorded, notes);
    }

    public ReportedRun withNote(String note) {
        var more = new ArrayList<>(notes);
        more.add(note);
        return new ReportedRun(subject, replay, outcome, trace, sources, explanation, recording, List.copyOf(more));
    }
}
