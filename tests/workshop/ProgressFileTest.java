package workshop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static workshop.Workspaces.exercise;

import bench.plan.Phase;
import bench.plan.RunKind;
import bench.process.Children;
import bench.support.UserError;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import score.Change;
import score.Figure;
import score.Interval;
import score.Samples;
import testing.Jvm;
import workshop.judge.FailedSeed;
import workshop.judge.Judgement;

class ProgressFileTest {
    private static final int UPDATES_PER_WRITER = 40;

    @TempDir
    Path folder;

    private Workspace workspace;
    private Path file;

    @BeforeEach
    void createWorkspace() throws IOException {
        workspace = Workspaces.withStarters(folder, "1", "2", "3a");
        file = folder.resolve("progress.json");
    }

    @Test
    void readsVersionOne() throws IOException {
        Files.writeString(file, """
            \uFEFF{"version": 1, "current": "2", "to_judge_again": [], "exercises": {\r
              "2": {"pass": {"fingerprint": "ab", "figures": {"wait_ms": 2}},
                    "hints_shown": 1, "solution_seen": true, "last_anomaly": "duplicated"}}}
            """);

        var pass = new Pass("ab", Map.of("wait_ms", 2.0));
        assertEquals(
                new ExerciseProgress(Optional.of(pass), 1, true, Optional.of("duplicated")),
                workspace.progress().of("2"));
        assertEquals(exercise("2"), workspace.current());
    }

    @Test
    void aPassFromBeforeBytesWereCountedIsStillABaseline() throws IOException {
        Files.writeString(file, """
            {"version": 1, "current": "2", "to_judge_again": [], "exercises": {
              "2": {"pass": {"fingerprint": "ab", "figures": {"wait_ms": 2},
                             "seeds": {"simulated": true, "figures": {"wait_ms": [2.0, 2.0, 2.0]}}},
                    "hints_shown": 0, "solution_seen": false, "last_anomaly": null}}}
            """);
        List<Double> fours = List.of(4.0, 4.0, 4.0, 4.0);
        var samples = new Samples(Map.of("wait_ms", fours, "server_bytes_per_op", fours));
        Pass now = Pass.of("cd", new Judgement.Passed(List.of(), samples, true, List.of()));

        assertEquals(
                List.of(new Change(Figure.WAIT, 2, 4, new Interval(4, 4), false, 3)),
                now.changesSince(workspace.progress().of("2").pass().orElseThrow()));
    }

    @Test
    void aVerdictThatCouldNotBeSavedIsTriedAgain() throws IOException {
        Path lock = folder.resolve(Workspace.STATE_FOLDER).resolve("lock");
        Files.deleteIfExists(lock);
        Files.createDirectories(lock);
        assertThrows(UserError.class, () -> Workspaces.recordPass(workspace, "1"));
        assertTrue(assertThrows(UserError.class, workspace::saveProgress)
                .getMessage()
                .startsWith("your latest progress could not be saved"));

        Files.delete(lock);
        workspace.saveProgress();

        assertEquals(Status.PASSED, workspace.status(exercise("1")));
    }

    @Test
    void aPassCountsOnlyWhileTheCodeIsTheSame() throws IOException {
        Workspaces.solve(workspace, "1");
        var solution = Workspaces.read(workspace, "1");
        assertEquals(Status.STARTED, workspace.status(exercise("1")));
        Workspaces.recordPass(workspace, "1");
        assertEquals(Status.PASSED, workspace.status(exercise("1")));
        assertEquals(workspace.nextAfter(exercise("1")), Optional.of(workspace.current()));

        Workspaces.write(workspace, "1", solution + "// edited");
        workspace.recordFailure(exercise("1"), Optional.of("mismatch"));
        assertEquals(Status.CHANGED, workspace.status(exercise("1")));
        assertEquals(exercise("1"), workspace.current());

        Workspaces.write(workspace, "1", "\uFEFF" + solution.strip().replace("\n", "\r\n"));
        assertEquals(Status.PASSED, workspace.status(exercise("1")));

        workspace.recordFailure(exercise("1"), Optional.of("mismatch"));
        assertEquals(Status.STARTED, workspace.status(exercise("1")));
    }

    @Test
    void aPassAlsoDependsOnHelperFiles() throws IOException {
        var helper = Files.writeString(folder.resolve("src/Outbox.java"), "class Outbox {}");
        Workspaces.write(workspace, "1", "//SOURCES Outbox.java\nclass Stage1 {}");
        Workspaces.recordPass(workspace, "1");
        assertEquals(Status.PASSED, workspace.status(exercise("1")));

        Files.writeString(helper, "class Outbox { int size; }");
        assertEquals(Status.CHANGED, workspace.status(exercise("1")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Gone.java", "/dev/zero", "a\0b.java"})
    void aHelperThatCannotBeReadOnlyInvalidatesThePass(String helper) throws IOException {
        Workspaces.recordPass(workspace, "1");
        Workspaces.write(workspace, "1", "//SOURCES " + helper + "\nclass Stage1 {}");

        assertEquals(Status.CHANGED, workspace.status(exercise("1")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"version\": 1, \"exerc",
                "null",
                "[]",
                "{\"version\": \"1\"}",
                "{\"version\": 1}",
                "{\"version\": 1, \"to_judge_again\": [], \"exercises\": {\"1\": null}}",
                "{\"version\": 1, \"to_judge_again\": [], \"exercises\": {}} trailing",
                "{\"version\": 1, \"to_judge_again\": [],"
                        + " \"exercises\": {\"1\": {\"hints_shown\": -1, \"solution_seen\": false}}}"
            })
    void aDamagedFileIsSetAsideAndRebuiltByJudgingTheEditedFiles(String damaged) throws IOException {
        Workspaces.solve(workspace, "1");
        Workspaces.write(workspace, "2", "// unfinished");
        Files.writeString(file, damaged);
        var judged = new ArrayList<String>();
        Verifier verifier = (exercise, source) -> {
            judged.add(exercise.id());
            return exercise.id().equals("1")
                    ? new Judgement.Passed(List.of(), Samples.NONE, true, List.of())
                    : new Judgement.Failed(
                            new FailedSeed(Phase.OFFICIAL_RUNS, RunKind.OFFICIAL, 1, false),
                            "",
                            List.of(new Judgement.Problem("duplicated", 1, "twice", true)),
                            "",
                            List.of());
        };
        var log = new StringWriter();

        Recovery.run(workspace, verifier, new PrintWriter(log));
        Recovery.run(workspace, verifier, new PrintWriter(log));

        assertEquals(List.of("1", "2"), judged);
        assertTrue(log.toString().contains("renamed to progress.json.damaged"), log::toString);
        assertEquals(damaged, Files.readString(folder.resolve("progress.json.damaged")));
        assertEquals(Status.PASSED, workspace.status(exercise("1")));
        assertEquals(Optional.of("duplicated"), workspace.progress().of("2").lastAnomaly());
    }

    @Test
    void anUpdateOfADamagedFileRemembersWhatToJudgeAndKeepsEarlierDamagedFiles() throws IOException {
        Workspaces.solve(workspace, "1");
        for (var damaged : List.of("first", "second")) {
            Files.writeString(file, damaged);
            workspace.revealHint(exercise("2"));
        }

        assertEquals(List.of(exercise("1")), workspace.toJudgeAgain());
        assertEquals("first", Files.readString(folder.resolve("progress.json.damaged")));
        assertEquals("second", Files.readString(folder.resolve("progress.json.damaged-2")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "99999999999999999999"})
    void aNewerVersionIsRefusedAndLeftAlone(String version) throws IOException {
        var newer = "{\"version\": " + version + ", \"exercises\": []}";
        Files.writeString(file, newer);

        var error = assertThrows(UserError.class, () -> workspace.revealHint(exercise("1")));

        assertTrue(error.getMessage().contains("has format version " + version), error.getMessage());
        assertEquals(newer, Files.readString(file));
        assertFalse(Files.exists(folder.resolve("progress.json.damaged")));
    }

    @Test
    void anInterruptedThreadStillSavesItsUpdate() {
        Thread.currentThread().interrupt();
        workspace.recordSolutionSeen(exercise("1"));

        assertTrue(Thread.interrupted());
        assertTrue(workspace.progress().of("1").solutionSeen());
    }

    @Test
    @Tag("long")
    void threadsOfTwoProcessesLoseNoUpdate() throws Exception {
        var command = Jvm.command(Writer.class, folder.toString());
        var other = Children.start(new ProcessBuilder(command).redirectErrorStream(true));
        try {
            assertEquals("ready", other.inputReader().readLine());
            Writer.countUp(folder);
            assertTrue(other.waitFor(2, TimeUnit.MINUTES));
            assertEquals(0, other.exitValue());
        } finally {
            Children.kill(List.of(other));
        }

        assertEquals(
                2 * UPDATES_PER_WRITER + 1, workspace.progress().of("counter").hintsShown());
    }

    /** Uses an entry of the progress file as a counter. */
    static final class Writer {
        static void main(String[] arguments) {
            var folder = Path.of(arguments[0]);
            increment(folder); // Loads the classes, so that both processes then write at the same time.
            System.out.println("ready");
            countUp(folder);
        }

        static void countUp(Path folder) {
            IntStream.range(0, UPDATES_PER_WRITER).parallel().forEach(_ -> increment(folder));
        }

        private static void increment(Path folder) {
            new ProgressFile(folder, () -> Progress.empty(List.of()))
                    .update(progress ->
                            progress.with("counter", entry -> entry.withHintsShown(entry.hintsShown() + 1)));
        }
    }
}
