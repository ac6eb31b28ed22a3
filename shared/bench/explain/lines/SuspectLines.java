package bench.explain.lines;

import bench.explain.graph.FailedRun;
import bench.explain.lines.RepairSearch.Evidence;
import bench.explain.lines.RepairSearch.Findings;
import bench.explain.lines.mutation.Program;
import bench.run.Failure;
import bench.run.Judge;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.trace.Place;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The source lines to look at after a simulated run has failed. They come from three sources: mutants that make the
 * failure go away, the analysis of the event graph, and a slice of the lines that ran.
 *
 * @param lines most suspect first
 * @param repair a sentence about a small change with which the run passes, if one was confirmed
 */
public record SuspectLines(List<Place> lines, Optional<String> repair) {
    /** In tasks of the event loop; about a second of CPU time. */
    private static final long BUDGET = 200_000;

    private static final long BUDGET_WITH_CAUSE = BUDGET / 3;

    /**
     * What is known about a failure.
     *
     * @param shrunk the small form of {@code original}, or {@code original} itself if it only exceeded a limit
     * @param run the trace of {@code shrunk}
     * @param lines the lines that the analysis of that trace names
     * @param hasCause whether that analysis has a confirmed cause, which leaves less to gain from mutation
     */
    public record Clues(Failure original, Failure shrunk, FailedRun run, List<Place> lines, boolean hasCause) {}

    /** @param isStopped ends the search for a repair when it turns true, which any thread may cause */
    public static SuspectLines find(NodeSource source, Clues clues, BooleanSupplier isStopped) throws SourceProblem {
        Program program = new Program(source);
        List<Place> slice = LineSlice.of(clues.run(), program);
        Findings mutants = mutate(program, clues, join(List.of(clues.lines(), slice)), isStopped);
        List<Place> lines = join(List.of(
                mutants.with(Evidence.REPAIRS),
                first(2, clues.lines()),
                first(2, mutants.with(Evidence.HELPS)),
                clues.lines(),
                mutants.with(Evidence.HELPS),
                mutants.with(Evidence.DODGES),
                slice));
        String mainFile = source.file().getFileName().toString();
        return new SuspectLines(lines, mutants.repair().map(repair -> repair.sentence(mainFile)));
    }

    private static Findings mutate(Program program, Clues clues, List<Place> suspects, BooleanSupplier isStopped)
            throws SourceProblem {
        if (!program.isSafeToMutate() || Judge.wasOverfull(clues.shrunk().outcome()) || isStopped.getAsBoolean()) {
            return Findings.NONE;
        }
        MutantRunner runner;
        try {
            runner = new MutantRunner(program, isStopped);
        } catch (IllegalArgumentException | VerifyError e) {
            // With all its mutants, a method can exceed the JVM's limit of 64 KB. The other sources of lines remain.
            return Findings.NONE;
        }
        Screening screening = Screening.of(clues.original(), clues.shrunk());
        return new RepairSearch(runner, clues.original(), screening, isStopped)
                .search(suspects, clues.hasCause() ? BUDGET_WITH_CAUSE : BUDGET);
    }

    private static List<Place> first(int count, List<Place> lines) {
        return lines.stream().limit(count).toList();
    }

    private static List<Place> join(List<List<Place>> lists) {
        return lists.stream().flatMap(List::stream).distinct().toList();
    }
}
