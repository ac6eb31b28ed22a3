package tools.score;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.report.Cost;
import bench.report.Spread;
import bench.run.Durability;
import bench.run.Stage;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.measure.kit.Grid;

/** What {@code score} says of rows, and where the rows come from. */
final class ScoreTest {
    private static final Path KEPT = Path.of("docs", "measured", "score");

    private static Row row(String name, String verdict, double servers, double medianMillis, int survived) {
        return row(name, verdict, "", servers, medianMillis, survived);
    }

    private static Row row(
            String name, String verdict, String problem, double servers, double medianMillis, int survived) {
        return new Row(
                name,
                "",
                "",
                verdict,
                problem,
                new Cost(
                        new Spread(servers, servers, servers),
                        new Spread(servers + 2, servers + 2, servers + 2),
                        new Cost.Latency(medianMillis, medianMillis, 2 * medianMillis),
                        null,
                        100,
                        1,
                        servers,
                        100),
                List.of("loss", "crash", "clock").subList(0, survived),
                List.of("loss", "crash", "clock").subList(survived, 3),
                List.of(),
                Durability.NONE,
                50,
                0.5,
                false);
    }

    private static List<String> front(Row... rows) {
        return Front.mark(List.of(rows)).stream()
                .filter(Row::isOnFront)
                .map(Row::name)
                .toList();
    }

    @Test
    void theFrontHasWhatNobodyBeats() {
        assertEquals(List.of("cheap", "fast"), front(row("cheap", "pass", 1, 500, 2), row("fast", "pass", 12, 100, 2)));
        assertEquals(List.of("cheap"), front(row("cheap", "pass", 1, 100, 2), row("dear", "pass", 2, 100, 2)));
        assertEquals(
                List.of("cheap", "robust"), front(row("cheap", "pass", 1, 100, 1), row("robust", "pass", 2, 100, 2)));
    }

    private static Row row(String name, double servers, double waitMillis, String fatal, Durability durability) {
        var messages = new Spread(servers, servers, servers);
        var cost = new Cost(messages, messages, null, null, 100, waitMillis, servers, 100);
        return new Row(name, "", "", "pass", "", cost, List.of(), List.of(fatal), List.of(), durability, 50, 0, false);
    }

    @Test
    void messagesMayBuyAShorterWaitAnotherFaultOrDurability() {
        assertEquals(
                List.of("cheap", "prompt", "other", "durable"),
                front(
                        row("cheap", 1, 200, "loss", Durability.NONE),
                        row("dear", 2, 200, "loss", Durability.NONE),
                        row("prompt", 2, 1, "loss", Durability.NONE),
                        row("other", 2, 200, "clock", Durability.NONE),
                        row("durable", 2, 200, "loss", Durability.ONE_CRASH)));
    }

    @Test
    void noWrongAnswerIsOnTheFrontOrKeepsAnotherFromIt() {
        assertEquals(List.of("right"), front(row("wrong", "fail", 0, 1, 3), row("right", "pass", 2, 100, 2)));
        var alone = row("alone", "pass", "warned: nothing-shared", 0, 1, 3);
        assertEquals(List.of("right"), front(alone, row("right", "pass", 2, 100, 2)));
    }

    @Test
    void whatTheTableDoesNotShowMakesNoWinner() {
        assertEquals(List.of("a", "b"), front(row("a", "pass", 1.001, 100, 2), row("b", "pass", 1.002, 100, 2)));
    }

    @Test
    void linesAreThoseOfCode() {
        assertEquals(3, CodeLines.count("""
            //DEPS something
            import java.util.List;

            /**
             * What it does.
             */
            final class Node { // a comment beside code
                int count; /* another */
            }
            """));
    }

    @Test
    void theBoundIsAMessageANodeWheneverAValueMightElseBeLate() {
        var run = Stage.find("3d").orElseThrow().runs().getFirst().with(List.of());
        assertEquals(25 / (0.6 + 1 / 48d) / 100, Bound.serverMessagesPerOp(run.options(), run.limits()), 1e-9);
        var log = Stage.find("5c").orElseThrow().runs().getFirst().with(List.of());
        assertEquals(2 / (0.3 + 1 / 250d) / 1000, Bound.serverMessagesPerOp(log.options(), log.limits()), 1e-9);
        var unlimited = Stage.find("4").orElseThrow().runs().getFirst().with(List.of());
        assertEquals(0, Bound.serverMessagesPerOp(unlimited.options(), unlimited.limits()));
    }

    /** To tell each value to each of 24 nodes at once is always possible, and where values are rare nothing is cheaper. */
    @Test
    void theBoundIsNeverMoreThanFloodingCosts() {
        var official = Stage.find("3d").orElseThrow().runs().getFirst();
        var rare = official.with(List.of("--rate", "0.01")).options();
        double bound = Bound.serverMessagesPerOp(rare, official.with(List.of()).limits());
        assertTrue(bound > 11.9 && bound < 12, "" + bound);
    }

    @Test
    void aDifferenceOfNextToNothingHasNoMinus() {
        var text = Deltas.between(row("a", "pass", 2, 1000, 2), row("b", "pass", 2, 999, 2))
                .grid()
                .toText();
        assertTrue(text.contains("+0 %") && !text.contains("-0 %"), text);
    }

    @Test
    void aComparisonTellsWhatTheSecondCostsMoreOrLess() {
        assertEquals(
                """
                b against a
                server messages  all messages  median latency  greatest latency  operations done  lines
                -50 %            -25 %         +100 %          +100 %            +0 %             +0 %
                """,
                Deltas.between(row("a", "pass", 2, 100, 2), row("b", "pass", 1, 200, 2))
                        .grid()
                        .toText());
    }

    @Test
    void entrantsAreTheAnswerAndItsVariants() throws SourceProblem {
        var names = Entrant.of(Stage.find("5b").orElseThrow(), Path.of("")).stream()
                .map(Entrant::name)
                .toList();
        assertEquals("5b", names.getFirst());
        assertTrue(names.contains("5b-list-cas"), names::toString);
        assertTrue(names.stream().allMatch(name -> name.startsWith("5b")), names::toString);
    }

    /** Ten seeds do not show it. */
    @Test
    void anEntrantThatIsKnownToBeWrongSaysSo() throws SourceProblem {
        assertEquals("lost within 25 seeds", knownProblem("3c", "3c-longer-pauses"));
        assertEquals("", knownProblem("4", "4-late-flush"), "only under other faults than the official run's");
    }

    @Test
    void aProblemThatNeedsOtherOptionsIsNotAttributedToTheOfficialRun() throws SourceProblem {
        assertEquals("causality-violation-process in another run", knownProblem("6c", "6c-first-hand"));
    }

    private static String knownProblem(String stage, String name) throws SourceProblem {
        return Entrant.of(Stage.find(stage).orElseThrow(), Path.of("")).stream()
                .filter(entrant -> entrant.name().equals(name))
                .findFirst()
                .orElseThrow()
                .knownProblem();
    }

    @Test
    void publishedFiguresStandApart() {
        var stage = Stage.find("3e").orElseThrow();
        var scores = new Scores(1, 1, List.of(Scores.OfStage.of(stage, List.of(row("3e", "pass", 1, 100, 3)))));
        for (var text : List.of(scores.toMarkdown(), scores.toAsciiDoc(), scores.toJson())) {
            assertTrue(text.contains("github.com/teivah/gossip-glomers"), text);
            assertTrue(text.contains("1.92"), text);
        }
        assertEquals(
                List.of("3e: Broadcast: fewer messages", "3e: published, not measured here"),
                scores.grids().stream().map(Grid::title).toList());
    }

    @Test
    void columnsAreAsWideAsTheirWidestCell() {
        var grid = new Grid("t", List.of("a", "name"), List.of(List.of("100", "x"), List.of("1", "")));
        assertEquals("t\na    name\n100  x\n1\n", grid.toText());
    }

    /** The fault's partitions take the place of the stage's, and end before this one's deadline. */
    @Test
    void whoFailsByTheCutsOfItsStageDoesNotSurvivePartitions() throws SourceProblem {
        var stage = Stage.find("3c").orElseThrow();
        var entrants = Entrant.of(stage, Path.of("")).stream()
                .filter(entrant -> entrant.name().equals("3c-deadline"))
                .toList();
        var row = new Scoring(2, 1, () -> {}).score(stage, entrants).getFirst();
        assertTrue(row.failedUnder().contains("partition"), row::toString);
    }

    @Test
    void everyRunIsCountedAndEveryFaultIsTried() throws SourceProblem {
        var stage = Stage.find("1").orElseThrow();
        var runs = new AtomicInteger();
        var scoring = new Scoring(10, 10, runs::incrementAndGet);
        var rows = scoring.score(stage, Entrant.of(stage, Path.of("")));
        assertEquals(scoring.runs(stage) * rows.size(), runs.get());
        var echo = rows.getFirst();
        assertEquals(0, echo.cost().serverMsgsPerOp().max());
        assertEquals(2, echo.cost().allMsgsPerOp().mean(), 0.1);
        assertTrue(echo.failedUnder().contains("crash"), echo::toString);
        assertTrue(echo.survived().contains("slow"), echo::toString);
    }

    @Test
    void aQuickScoreInjectsFaultsOnlyIntoSolutionsThatPass() throws SourceProblem {
        var stage = Stage.find("3c").orElseThrow();
        var entrants = Entrant.of(stage, Path.of("")).stream()
                .filter(entrant -> List.of("3c", "3c-flood-once").contains(entrant.name()))
                .toList();
        var rows = new Scoring(2, 1, true, () -> {}).score(stage, entrants);
        assertTrue(rows.getFirst().survived().contains("loss"), rows::toString);
        assertEquals("fail", rows.getLast().verdict());
        assertEquals(List.of(), rows.getLast().survived());
        assertEquals(List.of(), rows.getLast().failedUnder());
    }

    /** At the quick rate, no node uses up its block of ids during the fault, so none needs the store. */
    @Tag("long")
    @Test
    void aQuickScoreTriesASuspectedFaultAtTheFullRate() throws SourceProblem {
        var stage = Stage.find("2").orElseThrow();
        var entrants = Entrant.of(stage, Path.of("")).stream()
                .filter(entrant -> entrant.name().equals("2-lin-kv-blocks"))
                .toList();
        var row = new Scoring(1, 10, true, () -> {}).score(stage, entrants).getFirst();
        assertTrue(row.failedUnder().contains("link"), row::toString);
    }

    /** Stage 1 stands for the others, which take minutes. */
    @Test
    void whatIsKeptIsWhatIsMeasured() throws SourceProblem, IOException {
        var stage = Stage.find("1").orElseThrow();
        var rows = new Scoring(3, 10, true, () -> {}).score(stage, Entrant.of(stage, Path.of("")));
        var scores = new Scores(3, 10, List.of(Scores.OfStage.of(stage, rows)));
        var command = "./jbang score 1 --quick --keep";
        var refresh = "run ./jbang book --measure 1";
        assertEquals(
                scores.toJson().replaceFirst("\n", "\n  \"command\" : \"" + command + "\",\n"),
                Files.readString(KEPT.resolve("1.json")),
                refresh);
        assertEquals(
                "// " + command + "\n" + scores.toAsciiDocPart(), Files.readString(KEPT.resolve("1.adoc")), refresh);
    }
}
