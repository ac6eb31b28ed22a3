package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.checker.Anomaly;
import bench.checker.Findings;
import bench.history.History;
import bench.report.StageResult;
import bench.report.StageResult.Found;
import bench.run.Judge.Opinion;
import bench.run.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class StageResultTest {
    private static Outcome outcome(long seed, Anomaly... anomalies) {
        var all = List.of(anomalies);
        return new Outcome(
                seed,
                new History<>(List.of()),
                new Opinion(Findings.of(all, null), all, null),
                new Outcome.Stats(1, 1, 0, 0, 0, 0),
                List.of());
    }

    private static Outcome vacuous(long seed) {
        var opinion = new Opinion(Findings.of(List.of(), "nobody read"), List.of(), "nobody read");
        return new Outcome(seed, new History<>(List.of()), opinion, new Outcome.Stats(1, 1, 0, 0, 0, 0), List.of());
    }

    @Test
    void aSeedThatFailsInOneRunHasShownSomething() {
        var failing = outcome(1, Anomaly.fails("lost", 1, "one is"));
        var result = new StageResult(
                "6b", "6b.java", List.of(List.of(failing, outcome(2)), List.of(vacuous(1), vacuous(2))), 1);
        assertEquals(1, result.vacuousSeeds());
        assertEquals("nobody read", result.vacuous());
    }

    @Test
    void whatFailsOneSeedIsNotTakenForAnothersWarning() {
        var result = new StageResult(
                "5a",
                "5a.java",
                List.of(List.of(
                        outcome(1, Anomaly.warns("poll-skip", 2, "after nothing")),
                        outcome(2, Anomaly.fails("poll-skip", 3, "at once")),
                        outcome(3, Anomaly.fails("poll-skip", 4, "again")))),
                1);
        assertEquals(
                List.of(
                        new Found("poll-skip", 7, "at once", true, 2),
                        new Found("poll-skip", 2, "after nothing", false, 1)),
                result.anomalies());
        assertEquals(2L, result.firstFailingSeed());
    }
}
