package workshop.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.run.Durability;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import score.Change;
import score.Figure;
import score.Goal;
import score.Interval;
import score.Row;
import score.Samples;
import tools.jackson.databind.node.ObjectNode;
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
    void aCheapDesignStandsBesideWhatItGivesUp() {
        assertContains(
                notesOnReference("5c-prefix"),
                "The reference can lose acknowledged data when a node crashes.",
                "The task allows that. 5c-journal avoids it");
    }

    @Test
    void recordHasTheGuaranteesOfTheReference() {
        Row solution = row("solution", 10, 0, Durability.ALL_CRASH);
        List<Row> rows = List.of(
                solution,
                row("less-durable", 1, 0, Durability.ONE_CRASH),
                row("unknown", 1, 0, null),
                row("lagging", 2, 100, Durability.ALL_CRASH),
                row("fragile", 3, 0, Durability.ALL_CRASH, "loss"),
                row("as-strong", 4, 0, Durability.ALL_CRASH));

        assertEquals(Optional.of("as-strong"), Scoreboard.of(rows).best().map(Row::name));
        assertEquals(Optional.empty(), Scoreboard.of(rows.subList(0, 5)).best());
    }

    @Test
    void fewerMessagesAloneDoNotBeatARecordWithGuaranteesThatTheRunsDoNotShow() {
        var durable = Scoreboard.of(List.of(row("solution", 10, 0, Durability.ALL_CRASH)));
        var fresh = Scoreboard.of(List.of(row("solution", 10, 0, Durability.NONE)));

        assertContains(durable.notes(samples(1, 0)).toString(), "A record also needs the guarantees");
        assertContains(fresh.notes(samples(1, 100)).toString(), "A record also needs the guarantees");
        assertContains(fresh.notes(samples(1, 0)).toString(), "You have beaten our record");
    }

    @Test
    void everyGoalIsMeasuredAndTheReferenceMeetsIt() {
        for (Exercise exercise : CATALOG.exercises()) {
            for (Goal goal : exercise.goals()) {
                Map<Figure, Double> figures = Scoreboard.of(exercise, COURSE)
                        .orElseThrow()
                        .reference()
                        .cost()
                        .figures();

                assertTrue(figures.containsKey(goal.figure()), exercise.id());
                assertEquals(List.of(), Goal.missed(List.of(goal), figures), exercise.id());
            }
        }
    }

    /** Returns a correct design. Only its name, its figures and its guarantees are its own. */
    private static Row row(String name, double messages, double lagMillis, Durability durability, String... brokenBy) {
        Row model = Scoreboard.of(exercise("3c"), COURSE).orElseThrow().reference();
        ObjectNode json = Scoreboard.MAPPER.valueToTree(model);
        json.put("name", name).putPOJO("durability", durability).putPOJO("failed_under", brokenBy);
        json.putArray("survived").add("crash");
        json.withObject("/cost").put("worst_lag_ms", lagMillis);
        json.withObject("/cost/server_msgs_per_op").put("mean", messages);
        json.withObject("/origin").putPOJO("by_seed", samples(messages, lagMillis));
        return Scoreboard.MAPPER.readValue(Scoreboard.MAPPER.writeValueAsString(json), Row.class);
    }

    private static Samples samples(double messages, double lagMillis) {
        return new Samples(Map.of(
                Figure.SERVERS.key(), Collections.nCopies(10, messages),
                Figure.LAG.key(), Collections.nCopies(10, lagMillis)));
    }

    private static String notesOnReference(String id) {
        Scoreboard board = Scoreboard.of(exercise(id), COURSE).orElseThrow();
        return board.notes(board.reference().samples()).toString();
    }

    @Test
    void aLearnerWhoBeatsOurBestDesignIsTold() {
        Scoreboard board = Scoreboard.of(exercise("3c"), COURSE).orElseThrow();
        Row outbox = board.best().orElseThrow();
        var withoutOutbox = new Scoreboard(board.reference(), Optional.empty(), Optional.empty());

        assertEquals(
                List.of("You have beaten our record for messages, held by the reference."),
                withoutOutbox.notes(outbox.samples()));
        assertContains(board.notes(outbox.samples()).toString(), "The record for messages is 3c-outbox");
    }

    @Test
    void theReferenceIsShownOnTheLearnersSeeds() {
        Optional<Scoreboard> board = Scoreboard.of(exercise("3c"), COURSE);
        var passed = new Judgement.Passed(
                List.of(), board.orElseThrow().reference().samples().first(5), true, List.of());

        String[] cells =
                FigureTable.of(passed, List.of(), board).get(1).text().strip().split(" {2,}");

        assertEquals(cells[1], cells[2]);
    }

    @Test
    void aLargeChangeFitsBesideTheRecordInEightyColumns() {
        Optional<Scoreboard> board = Scoreboard.of(exercise("3c"), COURSE);
        var passed =
                new Judgement.Passed(List.of(), board.orElseThrow().reference().samples(), true, List.of());
        var change = new Change(Figure.SERVERS, 1, 76, new Interval(12, 478), true, 20);

        Line messages = FigureTable.of(passed, List.of(change), board).get(1);

        assertContains(messages.text(), "+7500 % (+1100 to +47700)");
        assertEquals(List.of(messages), messages.rows(80));
    }

    @Test
    void isAbsentWithoutMeasuredData(@TempDir Path emptyCourse) {
        assertEquals(Optional.empty(), Scoreboard.of(exercise("3d"), emptyCourse));
    }

    @Test
    @Tag("long")
    void referenceSolutionGetsExactlyTheReferenceFigures() {
        Exercise exercise = exercise("3c");

        var passed = assertInstanceOf(
                Judgement.Passed.class,
                ExerciseCheck.judge(exercise, exercise.solution().orElseThrow()));

        assertEquals(
                Scoreboard.of(exercise, COURSE)
                        .orElseThrow()
                        .reference()
                        .samples()
                        .first(passed.samples().seeds()),
                passed.samples());
    }
}
