package cli;

import bench.check.NodeCheck;
import bench.check.SeedPlan;
import bench.report.Details;
import bench.report.StageResult;
import bench.report.Table;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.Repository;
import bench.support.Spelling;
import bench.support.UserError;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.soak.Batch;
import tools.soak.Subject;
import workshop.exercise.Catalog;

/** Looks for false verdicts, and for bugs in the course's own code, with many more and longer runs than the tests make. */
@Command(
        name = "soak",
        description = "Judges every solution and every completed starter with --strict, round after round. Each round"
                + " has new seeds, and runs a hundred times as long as usual with faults that last minutes.",
        exitCodeListHeading = Bench.EXIT_CODES,
        exitCodeList = {"0:every run passed", "1:a run failed", Bench.USAGE_TEXT, Bench.IO_ERROR_TEXT},
        mixinStandardHelpOptions = true,
        usageHelpAutoWidth = true)
final class SoakCommand implements Callable<Integer> {
    private static final int MAX_MINUTES = 100_000;
    private static final long MAX_ROUND = 1_000_000_000;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "EXERCISE", description = "An exercise, such as 8d or 3c-bug. Default: all.")
    private List<String> ids = List.of();

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "Begin no round after this many minutes. Default: ${DEFAULT-VALUE}.")
    private int minutes = 60;

    @Option(
            names = "--round",
            paramLabel = "K",
            description = "The number of the first round, which decides its seeds. Default: ${DEFAULT-VALUE}.")
    private Long firstRound = 1L;

    private long runs;

    @Override
    public Integer call() throws SourceProblem {
        UserError.unlessBetween("--minutes", minutes, 0, MAX_MINUTES);
        UserError.unlessBetween("--round", firstRound, 1, MAX_ROUND);
        Map<Subject, NodeCheck> passing = new LinkedHashMap<>();
        for (Subject subject : subjects()) {
            var source = NodeSource.read(subject.target().file());
            passing.put(
                    subject,
                    NodeCheck.simulated(subject.target(), source, List.of()).withoutFirstSeedChecks());
        }
        int total = passing.size();
        PrintWriter out = spec.commandLine().getOut();
        var table = new Table(
                out,
                passing.keySet().stream()
                        .map(subject -> subject.target().name())
                        .toList());
        long startNanos = System.nanoTime();
        Duration elapsed;
        long round = firstRound;
        do {
            for (Subject subject : List.copyOf(passing.keySet())) {
                if (!passes(subject, passing.get(subject), round, table)) {
                    passing.remove(subject);
                }
            }
            elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
            out.printf(
                    "After round %d: %d runs in %d min, and %d of %d nodes have passed them all.%n",
                    round, runs, elapsed.toMinutes(), passing.size(), total);
            round++;
        } while (elapsed.toMinutes() < minutes && !passing.isEmpty());
        return passing.size() == total ? Bench.PASS : Bench.FAIL;
    }

    /** The completed starters stay in {@code build/soak}, so that a failure can be replayed. */
    private List<Subject> subjects() {
        Path root = Repository.root();
        Catalog catalog = Catalog.read(root);
        for (String id : ids) {
            if (catalog.find(id).isEmpty()) {
                throw new UserError("there is no exercise \"" + id + "\"." + Spelling.hint(id, catalog.ids())
                        + " The exercises are " + String.join(", ", catalog.ids()) + ".");
            }
        }
        var subjects = new ArrayList<>(Subject.solutions(catalog.exercises()));
        Path folder = root.resolve("build").resolve("soak");
        try {
            subjects.addAll(Subject.completedStarters(root, folder));
        } catch (IOException e) {
            throw new UserError(
                    "cannot write the completed starters to " + folder + ": " + UserError.reason(e), Bench.IO_ERROR);
        }
        subjects.removeIf(
                subject -> !ids.isEmpty() && !ids.contains(subject.exercise().id()));
        return subjects;
    }

    /** Prints the first failure of the round, if there is one. */
    private boolean passes(Subject subject, NodeCheck check, long round, Table table) {
        for (Batch batch : Batch.ofRound(subject, round)) {
            var plan = new SeedPlan(batch.seeds(), true, SeedPlan.Histories.NONE);
            StageResult result = check.run(batch.trialOfSeed(), UnaryOperator.identity(), plan, () -> {});
            runs += result.seeds();
            if (result.failed()) {
                var words = new ArrayList<>(
                        List.of(Repository.launcher(), "check", subject.target().words(), "--strict"));
                words.addAll(batch.options());
                table.print(result, new Details(List.of(), false), String.join(" ", words) + " --seed ");
                return false;
            }
        }
        return true;
    }
}
