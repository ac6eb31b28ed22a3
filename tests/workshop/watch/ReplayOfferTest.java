package workshop.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.plan.Phase;
import bench.plan.RunKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import workshop.judge.FailedSeed;
import workshop.judge.JudgeEvent;
import workshop.judge.Judgement;

class ReplayOfferTest {
    private static List<String> page(String anomaly, boolean canDebug) {
        var problems = List.of(new Judgement.Problem(anomaly, 1, "", true));
        var failed = new Judgement.Failed(
                new FailedSeed(Phase.OFFICIAL_RUNS, RunKind.OFFICIAL, 1, false), "", problems, "check", List.of());
        return VerdictPage.explanation(failed, new JudgeEvent.Explained(List.of("Why"), Optional.empty(), canDebug))
                .stream()
                .map(Line::text)
                .toList();
    }

    @Test
    void onlyASimulatedRunOffersTheDebugger() {
        assertEquals(
                "Add --debug to step through this run in your IDE.",
                page("lost", true).getLast());
        assertEquals("Replay: check", page("lost", false).getLast());
    }

    @Test
    void aFindingInTheSourceOffersNoReplay() {
        assertEquals(List.of("Why"), page("hazard", false));
    }
}
