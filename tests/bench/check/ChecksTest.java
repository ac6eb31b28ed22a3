package bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.check.StopRule.When;
import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.Findings;
import bench.history.History;
import bench.plan.Mode;
import bench.plan.Phase;
import bench.plan.RunKind;
import bench.plan.SeedChoice;
import bench.report.CheckSummary;
import bench.report.CheckSummary.AnomalyTotal;
import bench.run.Limits;
import bench.run.Opinion;
import bench.run.Outcome;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.task.Conditions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which runs a check makes and how it combines them, with scripted outcomes in place of a node. */
class ChecksTest {
    private static final Target TWO_TRIALS = Target.named("6b");

    /** Each string gives the outcomes of one trial by seed: pass (.), Fail, Limit, Warning, Vacuous or Node failure. */
    private static CheckRequest request(String calm, String partitioned) {
        Runner runner = (trial, seed, _) -> {
            String script = trial.options().partition() ? partitioned : calm;
            return Optional.of(outcome(seed, script.charAt((int) seed - 1)));
        };
        return CheckRequest.of(new Subject(TWO_TRIALS, runner), List.of()).with(SeedChoice.range(1, calm.length()));
    }

    private static Outcome outcome(long seed, char kind) {
        List<Anomaly> anomalies = switch (kind) {
            case 'F' -> List.of(Anomaly.fails("lost", 2, "in seed " + seed));
            case 'W' -> List.of(Anomaly.warns("lost", 1, "in seed " + seed));
            case 'L' -> List.of(Anomaly.fails(Limits.TOO_SLOW, 1, ""));
            case 'N' -> List.of(Anomaly.fails(Outcome.NODE_FAILURE, 1, ""));
            default -> List.of();
        };
        String vacuous = kind == 'V' ? "no reads" : null;
        var opinion = new Opinion(Findings.of(anomalies, vacuous), anomalies, vacuous);
        return new Outcome(seed, new History<>(List.of()), opinion, new Outcome.Stats(1, 1, 0, 0, 0, 0), List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "...., ...., SEED_FAILS, 8, PASS",
        ".F.., ...., RUN_FAILS, 2, FAIL",
        ".F.., ...., SEED_FAILS, 4, FAIL",
        "..F., F..., SEED_FAILS, 4, FAIL",
        ".F.., ...., FAR_OVER_LIMITS, 8, FAIL",
        ".N.., N..., NODE_FAILS, 3, FAIL",
        "W..., VVV., SEED_FAILS, 8, PASS",
        "...., VVVV, SEED_FAILS, 8, VACUOUS"
    })
    void theStopRuleAndTheVerdict(String calm, String partitioned, When stop, long runs, Verdict verdict) {
        CheckResult result = Checks.run(request(calm, partitioned).until(stop));
        assertEquals(runs, result.runs().count());
        assertEquals(verdict, result.verdict());
    }

    @Test
    void trialsTakeTurnsUntilAnExpectationIsMet() {
        var untilLost = new StopRule.AllSeen(List.of(outcome -> outcome.failsFor("lost")));
        assertEquals(
                4, Checks.run(request("L...", ".F..").until(untilLost)).runs().count());
    }

    @Test
    void theLowestSeedIsExplainedAndAWrongResultBeforeALimit() {
        assertEquals(
                1, Checks.run(request(".F", "L.")).firstFailure().orElseThrow().seed());
        assertTrue(Checks.run(request("L", "F"))
                .firstFailure()
                .orElseThrow()
                .outcome()
                .failsFor("lost"));
    }

    @ParameterizedTest
    @CsvSource({"., vacuous, " + CheckResult.INTERRUPTED, "F, fail,"})
    void aStoppedCheckKeepsTheRunInProgressAndNeverPasses(char kind, String verdict, String reason) {
        var monitor = Monitor.silent();
        Runner runner = (_, seed, _) -> {
            monitor.stop();
            return Optional.of(outcome(seed, kind));
        };
        var summary = CheckSummary.of(Checks.run(
                Plan.of(CheckRequest.of(new Subject(TWO_TRIALS, runner), List.of())
                        .with(Mode.OFFICIAL)),
                monitor));
        assertEquals(1, summary.seeds());
        assertEquals(verdict, summary.verdict());
        assertEquals(reason, summary.vacuous());
    }

    @ParameterizedTest
    @EnumSource(names = {"SMALL_RUNS", "SEARCH"})
    void stoppingInAPhaseLeavesThisCheckAndTheNextVacuous(Phase phase) throws SourceProblem {
        Target echo = Target.named("challenges/1.java");
        var request = CheckRequest.of(Subject.simulated(echo, NodeSource.read(echo.file())), List.of());
        var monitor = new AtomicReference<Monitor>();
        monitor.set(new Monitor(progress -> {
            if (progress.phase() == phase && progress.done() > 0) {
                monitor.get().stop();
            }
        }));
        for (int check = 0; check < 2; check++) {
            String reason = phase == Phase.SEARCH
                    ? SearchCheck.run(request, Optional.empty(), monitor.get())
                            .search()
                            .vacuous()
                            .orElseThrow()
                    : CheckSummary.of(Checks.run(Plan.of(request), monitor.get()))
                            .vacuous();
            assertEquals(CheckResult.INTERRUPTED, reason);
        }
    }

    /** The node fails every run that has at least this many clients at the rate of the overlapping runs. */
    @ParameterizedTest
    @ValueSource(ints = {3, 12})
    void aFailureThatNeedsOverlapFailsLikeAnyOther(int clients) {
        Runner runner = (trial, seed, _) -> {
            boolean fails = trial.options().rate() == 1000 && trial.options().concurrency() >= clients;
            return Optional.of(outcome(seed, fails ? 'F' : '.'));
        };

        var summary = CheckSummary.of(Checks.run(CheckRequest.of(new Subject(Target.named("4"), runner), List.of())));

        assertEquals("fail", summary.verdict());
        assertEquals("lost", summary.anomalies().getFirst().type());
        assertTrue(summary.replayOptions().contains("4n"));
    }

    @Test
    void aProgramsSmallRunsGoOnBesideItsOfficialRunAndAFailureEndsIt() {
        var runner = new Runner() {
            @Override
            public Optional<Outcome> run(Trial trial, long seed, boolean inspectsNode) {
                return Optional.of(outcome(seed, seed == 201 ? 'F' : '.'));
            }

            @Override
            public Optional<Outcome> run(Trial trial, long seed, boolean inspectsNode, Runnable whenUp) {
                whenUp.run();
                if (inspectsNode) {
                    assertThrows(InterruptedException.class, new CountDownLatch(1)::await);
                    throw new IllegalStateException("interrupted");
                }
                return run(trial, seed, false);
            }

            @Override
            public int smallRunsAtOnce() {
                return 2;
            }
        };

        CheckResult result = Checks.run(CheckRequest.of(new Subject(TWO_TRIALS, runner), List.of()));

        assertEquals(List.of(201L), result.runs().map(Run::seed).toList());
        assertEquals(Verdict.FAIL, result.verdict());
    }

    /** The program gives up after 30 s. With no lanes, as under {@code --jobs 1}, its runs follow one another. */
    @ParameterizedTest
    @CsvSource({"3c, 0", "3c, 2", "3d, 2", "4, 2", "6c, 2"})
    void aProgramGetsTheLongPartition(String stage, int lanes) {
        var runner = new Runner() {
            @Override
            public Optional<Outcome> run(Trial trial, long seed, boolean inspectsNode) {
                boolean givesUp = trial.options().partition()
                        && Conditions.longestPartitionOf(trial.options()).toSeconds() > 30;
                return Optional.of(outcome(seed, givesUp ? 'F' : '.'));
            }

            @Override
            public int smallRunsAtOnce() {
                return lanes;
            }
        };

        CheckResult result = Checks.run(CheckRequest.of(new Subject(Target.named(stage), runner), List.of()));

        assertEquals(RunKind.LONG_PARTITION, result.firstFailure().orElseThrow().kind());
    }

    @ParameterizedTest
    @ValueSource(longs = {301, 351})
    void ofTwoLongPartitionsTheOneThatMaelstromFailsIsReported(long losing) {
        var diverged = new Anomaly("diverged", 1, "", Anomaly.Severity.FAILS, Evidence.NONE, true);
        var runner = new Runner() {
            @Override
            public Optional<Outcome> run(Trial trial, long seed, boolean inspectsNode) {
                Outcome outcome = outcome(seed, seed == losing ? 'F' : '.');
                return Optional.of(seed == 301 || seed == 351 ? outcome.with(diverged) : outcome);
            }

            @Override
            public int smallRunsAtOnce() {
                return 1;
            }
        };

        CheckResult result = Checks.run(CheckRequest.of(new Subject(Target.named("3c"), runner), List.of()));

        assertEquals(losing, result.firstFailure().orElseThrow().seed());
    }

    @Test
    void aSeedThatFailsInOneTrialIsNotVacuous() {
        var summary = CheckSummary.of(Checks.run(request("F.", "VV").until(When.NODE_FAILS)));
        assertEquals(1, summary.vacuousSeeds());
        assertEquals("no reads", summary.vacuous());
    }

    @Test
    void failuresAndNotesOfOneTypeAreSummedSeparately() {
        var summary = CheckSummary.of(Checks.run(request("WFF", "...").until(When.NODE_FAILS)));
        assertEquals(
                List.of(
                        new AnomalyTotal("lost", 4, "in seed 2", true, 2),
                        new AnomalyTotal("lost", 1, "in seed 1", false, 1)),
                summary.anomalies());
        assertEquals(2L, summary.firstFailingSeed());
    }
}
