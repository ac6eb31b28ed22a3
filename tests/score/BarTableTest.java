package score;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.check.CheckRequest;
import bench.check.Checks;
import bench.check.Subject;
import bench.plan.SeedChoice;
import bench.run.Limits;
import bench.run.Stage;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cells, the bars and the branches of a drawn table. */
final class BarTableTest {
    private static Samples samples(Figure figure, String values) {
        List<Double> bySeed = Stream.of(values.split(" ")).map(Double::valueOf).toList();
        return new Samples(
                figure == Figure.MAX
                        ? Map.of(figure.key(), bySeed, Figure.P50.key(), bySeed)
                        : Map.of(figure.key(), bySeed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SERVERS | 8 12 16        | 6 9 12            | 9.00  | 25 % fewer
        BYTES   | 4583 4583 4583 | 45832 45832 45832 | 45800 | 10 times as many
        SERVERS | 2 2 2          | 3 3 3             | 3.00  | 50 % more
        SERVERS | 2 2 2          | 4 4 4             | 4.00  | twice as many
        SERVERS | 2 2 2          | 0 0 0             | 0     | none left
        MAX     | 100 100 100    | 119 119 119       | 119   | 19 % slower
        MAX     | 100 100 100    | 80 80 80          | 80    | 20 % faster
        LAG     | 10 10 10       | 83 83 83          | 83    | 8.3 times as long
        LAG     | 0 0 0          | 40 40 40          | 40    | was 0
        SERVERS | 10 12 14       | 9 8 7             | 8.00  | no clear change
        LAG     | 0 0 0          | 0 0 0             | 0     | the same
        MAX     | 100 100 100    | 101 101 101       | 101   | about the same
        """)
    void aCellClaimsWhatTheSeedsShow(Figure figure, String before, String after, String text, String remark) {
        Bar bar = Bar.of(figure, samples(figure, after), samples(figure, before));

        assertEquals(List.of(text, remark), List.of(bar.text(), bar.change()));
    }

    @Test
    void aWorstSeedThatMovesAgainstTheAverageIsNoChange() {
        Samples before = samples(Figure.LAG, "100 ".repeat(39) + 100);
        Samples after = samples(Figure.LAG, "50 ".repeat(39) + 110);

        assertEquals(
                Change.Direction.BETTER,
                Change.of(Figure.LAG, before, after).orElseThrow().direction());
        assertEquals("no clear change", Bar.of(Figure.LAG, after, before).change());
    }

    @Test
    void valuesThatNeverArriveHaveNoLatency() throws SourceProblem {
        Samples lossy = measure("3c", "challenges/variants/3c-flood-once.java");
        Samples reliable = measure("3c", "challenges/3c.java");

        assertTrue(lossy.figures().get(Figure.MISSING) > 0);
        assertEquals(List.of("-", "never"), List.of(lossy.shown(Figure.P50), lossy.shown(Figure.MAX)));
        assertEquals("0", reliable.shown(Figure.MISSING));
        assertTrue(Change.of(Figure.MAX, lossy, reliable).isEmpty());
        assertTrue(Figure.comparedIn(List.of(Cost.of(lossy))).contains(Figure.MISSING));
        assertEquals(Figure.OK, Figure.comparedIn(List.of(Cost.of(reliable))).getLast());
    }

    @Test
    void pollsThatNeverCatchUpHaveNoLag() throws SourceProblem {
        Samples stuck = measure("5c", "challenges/exercises/5c-log.java", "--time-limit", "2", "--rate", "100");
        Bar bar = Bar.of(Figure.LAG, stuck, samples(Figure.LAG, "1"));

        assertEquals("never", bar.text());
        assertTrue(bar.is(Change.Direction.WORSE));
        assertEquals("never", Figure.LAG.cell(Cost.of(stuck).figures()));
    }

    private static Samples measure(String stage, String file, String... options) throws SourceProblem {
        var trial = Stage.find(stage).orElseThrow().runs().getFirst().with(List.of(options));
        var request = CheckRequest.exactly(Subject.simulated(Path.of(file)), List.of(trial), new SeedChoice.First(1));
        return Samples.of(Checks.run(request).measured());
    }

    @Test
    void aColumnReachesItsLimitOrItsLongestFiniteBar() {
        List<Bar> bars = List.of(Bar.of(Figure.SERVERS, samples(Figure.SERVERS, "15")));
        var line = new BarTable.Line("a", "", Branch.alone("a"), BarTable.Mark.NONE, false, bars);
        var limited =
                new BarTable(List.of(BarTable.Column.of(Figure.SERVERS, new Limits(30.0, null, null))), List.of(line));
        var free = new BarTable(List.of(BarTable.Column.of(Figure.SERVERS, Limits.NONE)), List.of(line));

        assertEquals(0.5, limited.share(0, 15));
        assertEquals(1, free.share(0, 15));
        assertEquals(1, free.share(0, Double.POSITIVE_INFINITY));
    }

    @Test
    void aLimitFarAboveTheBarsStaysOffTheAxis() {
        BarTable table = column(new BarTable.Column("messages", OptionalDouble.of(20)), 2.4, 1.2);

        assertEquals(OptionalDouble.empty(), table.drawnLimit(0));
        assertEquals(0.5, table.share(0, 1.2));
    }

    @Test
    void neverIsMuchLongerThanAnyDelay() {
        var lag = BarTable.Column.withoutLimit("lag");
        double never = Double.POSITIVE_INFINITY;

        assertEquals(0.001, column(lag, 1, never).share(0, 1));
        assertEquals(0.5, column(lag, 20_000, never).share(0, 20_000));
        assertEquals(1, column(lag, 20_000, never).share(0, never));
    }

    private static BarTable column(BarTable.Column head, double... lengths) {
        List<BarTable.Line> lines = DoubleStream.of(lengths)
                .mapToObj(length -> List.of(new Bar("", length, Optional.empty(), "", false)))
                .map(bars -> new BarTable.Line("a", "", Branch.alone("a"), BarTable.Mark.NONE, false, bars))
                .toList();
        return new BarTable(List.of(head), lines);
    }

    @Test
    void sideBranchesHangDirectlyBelowTheirBaseline() {
        List<Branch> rows = Branch.layOut(
                List.of("grid", "tree", "goal", "line", "ring", "mesh"),
                Map.of("tree", "grid", "goal", "tree", "line", "tree", "ring", "line", "mesh", "goal"),
                "goal");

        assertEquals(
                List.of(
                        new Branch("grid", List.of(true), Branch.Source.NOWHERE),
                        new Branch("tree", List.of(true), Branch.Source.ABOVE),
                        new Branch("line", List.of(true, true), Branch.Source.LANE_TO_THE_LEFT),
                        new Branch("ring", List.of(true, false), Branch.Source.ABOVE),
                        new Branch("goal", List.of(true), Branch.Source.ABOVE),
                        new Branch("mesh", List.of(false), Branch.Source.ABOVE)),
                rows);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        fail | lost                                | lost       | wrong (lost)
        pass | lost within 25 seeds                | lost       | wrong (lost)
        pass | diverged in another run             | diverged   | wrong (diverged)
        pass | lost-update under a stronger model  | not causal | passes; not causal
        fail | too slow                            | too slow   | too slow
        """)
    void onlyADesignThatFailsItsTaskIsWrong(String verdict, String problem, String flaw, String cell) {
        assertEquals(cell, Row.verdictCell(verdict, problem, flaw));
    }
}
