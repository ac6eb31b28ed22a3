package tools;

import bench.check.CheckResult;
import bench.check.Checks;
import bench.check.Monitor;
import bench.check.Plan;
import bench.check.Run;
import bench.check.Subject;
import bench.report.Table;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import cli.Bench;
import cli.Verb;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.soak.Round;
import tools.soak.Solution;
import workshop.exercise.Catalog;

/** Looks for false verdicts, and for bugs in the course's own code, with many more and longer runs than the tests make. */
@Command(
        name = "soak",
        description = "Judges every solution and every completed starter, round after round. Each round"
                + " has new seeds, and runs a hundred times as long as usual with faults that last minutes.",
        exitCodeList = {"0:every run passed", "1:a run failed", Bench.USAGE_TEXT, Bench.IO_ERROR_TEXT})
final class SoakCommand extends Verb {
    private static final int MAX_MINUTES = 100_000;
    private static final long MAX_ROUND = 1_000_000_000;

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
        Map<Solution, Subject> passing = new LinkedHashMap<>();
        for (Solution solution : solutions()) {
            var source = NodeSource.read(solution.target().file());
            Subject subject = Subject.simulated(solution.target(), source);
            passing.put(
                    solution,
                    subject.replayedBy(run -> run.command(solution.target().words())));
        }
        int total = passing.size();
        var table = new Table(
                out(),
                passing.keySet().stream()
                        .map(solution -> solution.target().name())
                        .toList());
        long startNanos = System.nanoTime();
        Duration elapsed;
        long round = firstRound;
        do {
            for (Solution solution : List.copyOf(passing.keySet())) {
                if (!passes(solution, passing.get(solution), round, table)) {
                    passing.remove(solution);
                }
            }
            elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
            out().printf(
                            "After round %d: %d runs in %d min, and %d of %d nodes have passed them all.%n",
                            round, runs, elapsed.toMinutes(), passing.size(), total);
            round++;
        } while (elapsed.toMinutes() < minutes && !passing.isEmpty());
        return passing.size() == total ? ExitCodes.PASS : ExitCodes.FAIL;
    }

    /** The completed starters stay in {@code build/soak}, so that a failure can be replayed. */
    private List<Solution> solutions() {
        Path root = Repository.root();
        Catalog catalog = Catalog.read(root);
        for (String id : ids) {
            if (catalog.find(id).isEmpty()) {
                throw catalog.noSuchExercise(id);
            }
        }
        var solutions = new ArrayList<>(Solution.solutions(catalog.exercises()));
        Path folder = root.resolve("build").resolve("soak");
        try {
            solutions.addAll(Solution.completedStarters(root, folder));
        } catch (IOException e) {
            throw new UserError(
                    "cannot write the completed starters to " + folder + ": " + UserError.reason(e),
                    ExitCodes.IO_ERROR);
        }
        solutions.removeIf(
                solution -> !ids.isEmpty() && !ids.contains(solution.exercise().id()));
        return solutions;
    }

    /** Prints the first failure of the round, if there is one. */
    private boolean passes(Solution solution, Subject subject, long round, Table table) {
        for (Plan plan : Round.plans(solution, subject, round)) {
            CheckResult result = Checks.run(plan, Monitor.silent());
            runs += result.runs().filter(Run::isMain).count() + result.reach().runs();
            if (result.verdict() == Verdict.FAIL) {
                table.print(result, false);
                return false;
            }
        }
        return true;
    }
}
