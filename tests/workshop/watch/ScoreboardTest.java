package workshop.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.check.Plan;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import score.Figure;
import score.Row;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;
import workshop.judge.ExerciseCheck;
import workshop.judge.Judgement;

class ScoreboardTest {
    private static final Path COURSE = Path.of("").toAbsolutePath();
    private static final Catalog CATALOG = Catalog.read(COURSE);

    private static Exercise exercise(String id) {
        return CATALOG.find(id).orElseThrow();
    }

    @Test
    void existsExactlyForTheExercisesThatMakeTheOfficialRun() {
        for (Exercise exercise : CATALOG.exercises()) {
            assertEquals(
                    exercise.options().isEmpty(),
                    Scoreboard.of(exercise, COURSE).isPresent(),
                    exercise.id());
        }
    }

    @Test
    void recordIsCorrectAndCheaperThanTheReference() {
        Scoreboard board = Scoreboard.of(exercise("3d"), COURSE).orElseThrow();
        Row best = board.best().orElseThrow();

        assertEquals("3d", board.reference().name());
        assertEquals("pass", best.verdict());
        assertTrue(best.cost().figures().get(Figure.SERVERS)
                < board.reference().cost().figures().get(Figure.SERVERS));
    }

    @Test
    void isAbsentWithoutMeasuredData(@TempDir Path emptyCourse) {
        assertEquals(Optional.empty(), Scoreboard.of(exercise("3d"), emptyCourse));
    }

    @Test
    @Tag("long")
    void referenceSolutionGetsExactlyTheReferenceFigures() {
        Exercise exercise = exercise("3c");

        var passed = assertInstanceOf(Judgement.Passed.class, ExerciseCheck.judge(exercise, exercise.solution()));

        assertEquals(
                Scoreboard.of(exercise, COURSE).orElseThrow().reference().samples(),
                passed.samples().first(Plan.MEASURED_SEEDS));
    }
}
