package bench.explain.lines;

import bench.explain.graph.FailedRun;
import bench.run.Failure;
import bench.run.Judge;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.trace.Place;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The source lines to look at after a simulated run has failed. They come from mutants that make the failure go away,
 * from the analysis of the event graph, and from a slice of the lines that ran.
 *
 * @param lines most suspect first
 * @param repair a sentence about a small change with which the run passes. It need not be the right fix.
 */
public record SuspectLines(List<Place> lines, Optional<String> repair) {
    private static final double PROMISING_WEIGHT = 1;
    private static final double ANALYSIS_WEIGHT = 1;
    private static final double RELEVANT_WEIGHT = 0.5;
    private static final double SLICE_WEIGHT = 0.3;
    private static final int RANK_DAMPING = 5;

    /** Puts the line of a confirmed cause above all votes. Only a repair ranks higher. */
    private static final double CAUSE_SCORE = 1;

    /**
     * @param shrunk the small form of {@code original}, or {@code original} itself if it only exceeded a limit
     * @param lines the lines that the analysis of {@code run} names
     * @param hasCause whether that analysis has a confirmed cause, which leaves less to gain from further lines
     */
    public record Clues(Failure original, Failure shrunk, FailedRun run, List<Place> lines, boolean hasCause) {}

    /** @param isStopped ends the search for a repair when it turns true, which any thread may cause */
    public static SuspectLines find(NodeSource source, Clues clues, BooleanSupplier isStopped) throws SourceProblem {
        Program program = new Program(source);
        Map<Place, Double> scores = new LinkedHashMap<>();
        vote(scores, clues.lines(), ANALYSIS_WEIGHT);
        vote(scores, LineSlice.of(clues.run(), program, clues.hasCause()), SLICE_WEIGHT);
        if (clues.hasCause()) {
            clues.lines().stream().limit(1).forEach(line -> scores.merge(line, CAUSE_SCORE, Double::sum));
        }
        if (!program.isSafeToMutate() || Judge.wasOverfull(clues.shrunk().outcome())) {
            return new SuspectLines(ranked(scores), Optional.empty());
        }
        RepairSearch search;
        try {
            search = new RepairSearch(new MutantRunner(source, program, isStopped), clues);
        } catch (IllegalArgumentException | VerifyError e) {
            // With all its mutants, a method can exceed the JVM's limit of 64 KB.
            return new SuspectLines(ranked(scores), Optional.empty());
        }
        Optional<Mutation> repair = search.search(program.sites, ranked(scores), isStopped);
        vote(scores, search.relevant, RELEVANT_WEIGHT);
        vote(scores, search.promising, PROMISING_WEIGHT);
        repair.ifPresent(mutation -> scores.put(mutation.place(), Double.POSITIVE_INFINITY));
        return new SuspectLines(ranked(scores), repair.map(mutation -> sentence(mutation, source)));
    }

    /** Reciprocal rank fusion: a line that several lists name rises. */
    private static void vote(Map<Place, Double> scores, List<Place> lines, double weight) {
        List<Place> distinct = lines.stream().distinct().toList();
        for (int rank = 0; rank < distinct.size(); rank++) {
            scores.merge(distinct.get(rank), weight / (RANK_DAMPING + rank), Double::sum);
        }
    }

    private static List<Place> ranked(Map<Place, Double> scores) {
        return scores.keySet().stream()
                .sorted(Comparator.comparingDouble(line -> -scores.get(line)))
                .toList();
    }

    private static String sentence(Mutation repair, NodeSource source) {
        String file = repair.place().file();
        String line = repair.place().line() + (source.file().endsWith(file) ? "" : " of " + file);
        return "With %s on line %s, the failing run passes, and %d more runs show no anomaly."
                .formatted(repair.change(), line, RepairSearch.OTHER_SEEDS);
    }
}
