package bench.explain.lines;

import bench.explain.finding.Finding;
import bench.explain.graph.FailedRun;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.util.List;
import sim.event.Place;

/** Chooses the source lines to look at after a simulated run has failed. */
public final class SuspectLines {
    private static final int MAX_QUOTES = 5;

    /** A line of the node's source. */
    public record Quote(Place place, String text) {}

    private SuspectLines() {}

    /** Returns the lines, most suspect first. {@code finding} has a cause only if no re-run has refuted it. */
    public static List<Quote> find(NodeSource source, FailedRun run, Finding finding) throws SourceProblem {
        Program program = new Program(source);
        return new Ranking(program, run, finding)
                .lines().stream()
                        .limit(MAX_QUOTES)
                        .map(place -> new Quote(place, program.lines.getOrDefault(place, "")))
                        .toList();
    }
}
