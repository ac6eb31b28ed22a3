package bench.explain.lines;

import bench.explain.graph.FailedRun;
import bench.explain.lines.RepairSearch.Cure;
import bench.run.Failure;
import bench.run.Judge;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import sim.event.Place;

/**
 * The source lines to look at after a simulated run has failed.
 *
 * @param quotes most suspect first
 * @param repair a sentence about a small change with which the run passes. It need not be the right fix.
 * @param isSlip whether any small change makes the run pass, even one that only switches a feature off
 */
public record SuspectLines(List<Quote> quotes, Optional<String> repair, boolean isSlip) {
    private static final int MAX_QUOTES = 5;

    /** A line of the node's source. */
    public record Quote(Place place, String text) {}

    /**
     * @param shrunk the small form of {@code original}, or {@code original} itself if it only exceeded a limit
     * @param lines the lines that the analysis of {@code run} names
     * @param hasCause whether that analysis has a confirmed cause, which leaves less to gain from further lines
     */
    public record Clues(Failure original, Failure shrunk, FailedRun run, List<Place> lines, boolean hasCause) {}

    /** @param isStopped ends the search for a repair when it turns true, which any thread may cause */
    public static SuspectLines find(NodeSource source, Clues clues, BooleanSupplier isStopped) throws SourceProblem {
        Program program = new Program(source);
        Ranking ranking = new Ranking(program, clues);
        Optional<Cure> cure = runner(source, program, clues, isStopped)
                .flatMap(runner -> new RepairSearch(runner, clues).search(ranking, isStopped));
        Optional<Mutation> repair = cure.filter(Cure::isRepair).map(Cure::mutation);
        List<Quote> quotes = Stream.concat(repair.map(Mutation::place).stream(), ranking.lines().stream())
                .distinct()
                .limit(MAX_QUOTES)
                .map(place -> new Quote(place, program.lines.getOrDefault(place, "")))
                .toList();
        return new SuspectLines(quotes, repair.map(mutation -> sentence(mutation, source)), cure.isPresent());
    }

    private static Optional<MutantRunner> runner(NodeSource source, Program program, Clues clues, BooleanSupplier stop)
            throws SourceProblem {
        if (program.usesUnsafeMember || Judge.wasOverfull(clues.shrunk().outcome())) {
            return Optional.empty();
        }
        try {
            return Optional.of(new MutantRunner(source, program, stop));
        } catch (IllegalArgumentException | VerifyError e) {
            // With all its mutants, a method can exceed the JVM's limit of 64 KB.
            return Optional.empty();
        }
    }

    private static String sentence(Mutation repair, NodeSource source) {
        String file = repair.place().file();
        String line = repair.place().line() + (source.file().endsWith(file) ? "" : " of " + file);
        return "With %s on line %s, the failing run passes, and %d more runs show no anomaly."
                .formatted(repair.change(), line, RepairSearch.OTHER_SEEDS);
    }
}
