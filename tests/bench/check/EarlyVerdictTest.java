package bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.check.Plan.Batch;
import bench.checker.Anomaly;
import bench.checker.Findings;
import bench.checker.Symptom;
import bench.history.History;
import bench.plan.Phase;
import bench.plan.SeedChoice;
import bench.run.Limits;
import bench.run.MessageBudget;
import bench.run.OperationCounts;
import bench.run.Opinion;
import bench.run.Outcome;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sim.event.Trace;

/** A check does not make costly runs that cannot change its verdict. */
class EarlyVerdictTest {
    private static final Path MESH = Path.of("tests/bench/run/nodes/3d-relays-to-all.java");
    private static final Target STAGE_3D = Target.named("3d");
    private static final long FIRST_SMALL_SEED = 100;

    /** In place of the official run, so that its budget is small. */
    private static final List<Trial> SHORT_RUN =
            List.of(STAGE_3D.trials(List.of("--time-limit=0.2")).getFirst().with(new Limits(30.0, null, null)));

    @Test
    void aNodeFarOverItsLimitGetsOneSmallRunAndOneStoppedRun() throws SourceProblem {
        Subject subject = Subject.simulated(STAGE_3D, NodeSource.read(MESH));

        CheckResult result = Checks.run(CheckRequest.of(subject, SHORT_RUN, List.of()));

        Run failed = result.firstFailure().orElseThrow();
        assertTrue(MessageBudget.stopped(failed.outcome()));
        assertEquals(Phase.OFFICIAL_RUNS, failed.phase());
        assertEquals(Reach.NONE, result.reach());
        TracedRun repeat = TracedRun.of(subject.simulator().orElseThrow(), failed, Trace.withoutStates());
        assertTrue(repeat.isFaithful());
    }

    @Test
    void aRequestForExactRunsGetsWholeOnes() throws SourceProblem {
        Subject subject = Subject.simulated(STAGE_3D, NodeSource.read(MESH));

        CheckResult result = Checks.run(CheckRequest.exactly(subject, SHORT_RUN, SeedChoice.only(1)));

        Outcome outcome = result.firstFailure().orElseThrow().outcome();
        assertTrue(SHORT_RUN.getFirst().limits().areFarExceeded(outcome));
        assertFalse(MessageBudget.stopped(outcome));
    }

    /** No request succeeds in the small run of 2 s. The official run, of 20 s, would pass. */
    @ParameterizedTest
    @CsvSource({"true, '[2, 40]'", "false, '[2, 40, 20]'"})
    void onlyAnEndlessLoopSparesTheOfficialRunThatConfirmsASmallOne(boolean isEndless, String expectedSeconds)
            throws SourceProblem {
        var seconds = new ArrayList<Long>();
        Runner runner = (trial, seed, _) -> {
            long length = trial.options().timeLimit().toSeconds();
            seconds.add(length);
            List<Anomaly> found = List.of(Anomaly.fails(OperationCounts.NEVER_OK, 1, "no add succeeded"));
            if (length == 20) {
                found = List.of();
            } else if (length == 40 && isEndless) {
                found = List.of(new Symptom.Flood().fails(Outcome.NODE_FAILURE, "n0 floods the network"));
            }
            var opinion = new Opinion(Findings.of(found, null), found, null);
            var stats = new Outcome.Stats(1, 0, 0, 0, 0, 0);
            return Optional.of(new Outcome(seed, new History<>(List.of()), opinion, stats, List.of()));
        };
        Target stage = Target.named("4");
        Subject simulated = Subject.simulated(stage, NodeSource.read(stage.file()));
        Plan smallRun = Plan.of(CheckRequest.of(simulated, List.of())).only(Phase.SMALL_RUNS, FIRST_SMALL_SEED, false);
        // A scripted runner counts as a real-time one, whose small runs prove nothing about progress.
        var batch =
                new Batch(Phase.EXTRA_RUNS, smallRun.batches().getFirst().series(), List.of(FIRST_SMALL_SEED), false);
        CheckRequest scripted = CheckRequest.of(new Subject(stage, runner), List.of());

        CheckResult result = Checks.run(new Plan(scripted, List.of(batch)), Monitor.silent());

        assertEquals(isEndless, result.firstFailure().isPresent());
        assertEquals(expectedSeconds, seconds.toString());
    }
}
