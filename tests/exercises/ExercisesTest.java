package exercises;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import bench.explain.story.PrintedTrace;
import bench.run.Stage;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import testing.FullRun;
import testing.Matrix;
import workshop.ExerciseSource;
import workshop.Setup;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;
import workshop.judge.ExerciseCheck;
import workshop.judge.Judgement;
import workshop.judge.Submission;

/** Judges every exercise in a new workspace, exactly as {@code watch} does. */
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
final class ExercisesTest {
    private static final Path ROOT = Path.of("");
    private static final Catalog CATALOG = Catalog.read(ROOT);

    @TempDir
    private Path folder;

    static List<String> starters() {
        return Matrix.named(CATALOG.ids(), "1", "2-bug", "3c", "3e", "4", "5b", "6b", "8b", "9a");
    }

    static List<String> solutions() {
        return Matrix.named(CATALOG.ids(), "1-bug", "3c", "5a");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("starters")
    void starterFailsForItsStatedReason(String id) throws SourceProblem {
        Exercise exercise = exercise(id);
        var check = new ExerciseCheck(_ -> {});

        Judgement judgement = check.judge(Submission.of(exercise, NodeSource.read(fileInNewWorkspace(exercise))));

        var failed = assertInstanceOf(Judgement.Failed.class, judgement, judgement::summary);
        assertEquals(exercise.anomaly(), failed.anomaly(), judgement::summary);
        if (Matrix.isFullRun() && id.matches("[1-6].*")) { // Shrinking the later stages is slow.
            PrintedTrace.in(check.explain().lines()).assertWholeOrSaysSo();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("solutions")
    void solutionPassesInTheStartersPlace(String id) throws IOException {
        assertPasses(exercise(id), exercise(id));
    }

    /** The tasks of these exercises say that the previous stage's solution already passes. */
    @ParameterizedTest(name = "{0} passes {1}")
    @CsvSource({"3b, 3c", "3c, 3d", "3d, 3e", "6b, 6c"})
    @FullRun
    void previousSolutionPassesWhereTheTaskSaysSo(String previous, String id) throws IOException {
        assertPasses(exercise(previous), exercise(id));
    }

    /** So the solution of 5b passes 5c too, as the task says. */
    @Test
    void stage5cHasTheRunsOf5b() {
        assertEquals(
                Stage.find("5b").orElseThrow().runs(),
                Stage.find("5c").orElseThrow().runs());
        assertEquals(exercise("5b").options(), exercise("5c").options());
    }

    private void assertPasses(Exercise solved, Exercise judgedAs) throws IOException {
        Path file = Files.writeString(fileInNewWorkspace(solved), ExerciseSource.solution(solved));

        Judgement judgement = ExerciseCheck.judge(judgedAs, file);

        assertInstanceOf(Judgement.Passed.class, judgement, judgement::summary);
    }

    private Path fileInNewWorkspace(Exercise exercise) {
        return Setup.run(ROOT, folder).workspace().file(exercise);
    }

    private static Exercise exercise(String id) {
        return CATALOG.find(id).orElseThrow();
    }
}
