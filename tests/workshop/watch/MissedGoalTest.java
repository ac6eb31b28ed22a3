package workshop.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static testing.Texts.assertContains;

import bench.source.Fingerprint;
import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import score.Figure;
import score.Samples;
import workshop.Status;
import workshop.Workspace;
import workshop.exercise.Exercise;
import workshop.judge.JudgeEvent;
import workshop.judge.Judgement;

/** A session of {@code watch} in which exercise 3d passes. */
class MissedGoalTest {
    private Workspace workspace;
    private Exercise exercise;

    @BeforeEach
    void openExercise(@TempDir Path folder) throws IOException {
        Files.createDirectory(folder.resolve(Workspace.STATE_FOLDER));
        Files.createDirectory(folder.resolve("src"));
        workspace = Workspace.locate(folder);
        exercise = workspace.catalog().find("3d").orElseThrow();
        Files.writeString(workspace.file(exercise), "my work");
        workspace.select(exercise);
    }

    @Test
    void theVerdictOffersTheNextHintInsteadOfTheNextExercise() throws IOException, InterruptedException {
        workspace.recordHintsShown(exercise, 1);

        String out = watch(13.3, "h", "r", "h", "l", "s");

        assertContains(
                out,
                "Exercise 3d passed, but misses its goal",
                "server messages per operation was 13.30; the goal is below 5",
                "Press h for hint 2 of 3.",
                "Hint 2 of 3",
                "passed, goal missed",
                "Show the solution?");
        assertFalse(out.contains("Press n for"), out);
        assertEquals(2, workspace.progress().of("3d").hintsShown(), "one offer reveals one hint");
        assertEquals(Status.PASSED, workspace.status(exercise));
    }

    @Test
    void afterTheLastHintItPointsToTheChapter() throws IOException, InterruptedException {
        workspace.recordHintsShown(exercise, exercise.hints().size());

        assertContains(watch(13.3), "misses its goal", "No hint is left. The chapter has more.");
    }

    @Test
    void aPassThatMeetsTheGoalMovesOn() throws IOException, InterruptedException {
        workspace.recordHintsShown(exercise, 1);

        String out = watch(4.9, "h");

        assertContains(out, "Exercise 3d passed", "Press n for exercise 3e");
        assertFalse(out.contains("its goal"), out);
        assertEquals(1, workspace.progress().of("3d").hintsShown());
    }

    /** Returns what the session prints if the node passes with this many messages, and these keys follow. */
    private String watch(double messages, String... keys) throws IOException, InterruptedException {
        var out = new StringWriter();
        var typed = new PipedWriter();
        var in = new PipedReader(typed);
        String fingerprint = Fingerprint.of(workspace.read(exercise));
        var samples = new Samples(Map.of(Figure.SERVERS.key(), List.of(messages, messages)));
        var solutions = new Solutions() {
            @Override
            public String submit(Exercise submitted, Consumer<JudgeEvent> listener) {
                listener.accept(new JudgeEvent.Judged(new Judgement.Passed(List.of(), samples, true, List.of())));
                try (var keyboard = new PrintWriter(typed)) {
                    List.of(keys).forEach(keyboard::println);
                    keyboard.println("q");
                }
                return fingerprint;
            }

            @Override
            public Path file(Exercise opened) {
                return workspace.file(opened);
            }

            @Override
            public String instruction(Exercise opened) {
                return "Edit the file.";
            }

            @Override
            public void watch(Exercise opened) {}

            @Override
            public boolean poll() {
                return false;
            }

            @Override
            public void writeReport(Exercise opened, Consumer<JudgeEvent> listener) {
                throw new UnsupportedOperationException();
            }
        };
        WatchSession.plain(workspace, solutions, in, new PrintWriter(out)).run();
        return out.toString();
    }
}
