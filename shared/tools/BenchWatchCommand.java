package tools;

import static bench.support.Grid.number;

import bench.process.Children;
import bench.process.JvmCommand;
import bench.run.Stage;
import bench.support.ExitCodes;
import bench.support.Folders;
import bench.support.Grid;
import bench.support.Repository;
import bench.support.UserError;
import cli.Bench;
import cli.Output;
import cli.Stamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.measure.kit.Stopwatch;
import workshop.ExerciseSource;
import workshop.Setup;
import workshop.Workspace;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;
import workshop.watch.SaveTimer;

/** Measures how long a learner waits for a verdict with {@code watch}, and with {@code check}. */
@Command(
        name = "bench-watch",
        description = "Measures the time from a save to its verdict in watch, beside check --seeds 20.",
        mixinStandardHelpOptions = true,
        usageHelpAutoWidth = true)
final class BenchWatchCommand implements Callable<Integer> {
    private static final List<String> HEADER = List.of(
            "Exercise",
            "Starter fails in",
            "Fail again",
            "Fail: watch",
            "Fail: check",
            "Ratio",
            "Pass: watch",
            "Pass: check",
            "Ratio");

    /** Makes a saved text new to the judge, which would otherwise reuse an earlier compilation. */
    private static final String EDIT = "\n// edited\n";

    /** Its starter first fails at a late seed. */
    private static final String LATE_BUG = "8c-bug";

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "EXERCISE",
            description = "Measure only these exercises. Default: every stage, and 8c-bug.")
    private List<String> ids = Stream.concat(Stage.ALL.stream().map(Stage::id), Stream.of(LATE_BUG))
            .toList();

    @Option(names = "--adoc", paramLabel = "OUT", description = "Write the results to this file as an AsciiDoc table.")
    private Path adoc;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Catalog catalog = Catalog.read(Repository.root());
        List<Exercise> exercises = ids.stream().map(id -> find(catalog, id)).toList();
        var adocOut = new Output("--adoc", adoc);
        Path scratch = Files.createTempDirectory("bench-watch-");
        try {
            Grid table = measure(exercises, scratch);
            table.toText().lines().forEach(spec.commandLine().getOut()::println);
            adocOut.write(Output.text(Stamp.of(spec).above(table.toAsciiDoc())));
        } finally {
            Folders.delete(scratch);
        }
        return ExitCodes.PASS;
    }

    private static Exercise find(Catalog catalog, String id) {
        return catalog.find(id)
                .orElseThrow(() -> new UserError("there is no exercise \"" + id + "\". The exercises are "
                        + String.join(", ", catalog.ids()) + "."));
    }

    private Grid measure(List<Exercise> exercises, Path scratch) throws IOException, InterruptedException {
        Workspace workspace = Setup.run(Repository.root(), scratch).workspace();
        var rows = new ArrayList<List<String>>();
        try (var timer = new SaveTimer(workspace)) {
            for (Exercise exercise : exercises) {
                spec.commandLine().getErr().println("Measuring exercise " + exercise.id());
                rows.add(measure(exercise, workspace, timer));
            }
        }
        int cores = Runtime.getRuntime().availableProcessors();
        return new Grid("Seconds from a save to its verdict, on " + cores + " cores", HEADER, rows);
    }

    private static List<String> measure(Exercise exercise, Workspace workspace, SaveTimer timer)
            throws IOException, InterruptedException {
        String starter = ExerciseSource.starter(exercise) + EDIT;
        String solution = ExerciseSource.solution(exercise) + EDIT;
        timer.open(exercise);
        // After a pass, watch has no last failure to run first.
        SaveTimer.Timing pass = timer.save(exercise, solution);
        SaveTimer.Timing failure = timer.save(exercise, starter);
        SaveTimer.Timing again = timer.save(exercise, starter + EDIT);
        require(!failure.passed() && !again.passed() && pass.passed(), "watch", exercise);

        var row = new ArrayList<>(List.of(
                exercise.id(),
                failure.step().label(),
                number("%.1f", again.duration().toNanos() / 1e9)));
        row.addAll(compared(failure.duration(), timeCheck(exercise, workspace, starter, ExitCodes.FAIL)));
        row.addAll(compared(pass.duration(), timeCheck(exercise, workspace, solution, ExitCodes.PASS)));
        return row;
    }

    /** Times a new JVM up to its verdict, without the explanation. It judges a copy, which the session ignores. */
    private static Duration timeCheck(Exercise exercise, Workspace workspace, String text, int expectedExitCode)
            throws IOException, InterruptedException {
        Path copies = Files.createDirectories(workspace.folder().resolve("copies"));
        Path copy = Files.writeString(copies.resolve(workspace.file(exercise).getFileName()), text);
        var command = new ArrayList<>(JvmCommand.likeThisOne(Bench.class, List.of()));
        command.addAll(List.of("check", copy.toString(), "--seeds", "20", "--no-story"));
        command.addAll(exercise.options());

        var stopwatch = new Stopwatch();
        Process check = Children.start(
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD));
        int exitCode = check.waitFor();
        Duration duration = stopwatch.elapsed();
        Children.kill(List.of(check)); // Takes it off the list of processes to kill at exit.
        require(exitCode == expectedExitCode, "check", exercise);
        return duration;
    }

    private static void require(boolean isAsExpected, String verb, Exercise exercise) {
        if (!isAsExpected) {
            throw new UserError(
                    "exercise " + exercise.id() + " cannot be measured: under " + verb
                            + ", its starter must fail and its solution must pass.",
                    ExitCodes.FAIL);
        }
    }

    private static List<String> compared(Duration watch, Duration check) {
        double watchSeconds = watch.toNanos() / 1e9;
        double checkSeconds = check.toNanos() / 1e9;
        return List.of(
                number("%.1f", watchSeconds),
                number("%.1f", checkSeconds),
                number("%.1fx", checkSeconds / watchSeconds));
    }
}
