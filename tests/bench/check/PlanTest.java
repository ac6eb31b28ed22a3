package bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.plan.Mode;
import bench.plan.Omission;
import bench.plan.Phase;
import bench.plan.RunKind;
import bench.plan.RunKinds;
import bench.plan.SeedChoice;
import bench.run.Stage;
import bench.run.StressStyle;
import bench.run.Strictness;
import bench.run.Trial;
import bench.workload.Options;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import score.Limit;
import sim.fault.Fault;

class PlanTest {
    /** Planning runs nothing, so these runners need no node. */
    private static CheckRequest request(String stage, boolean isSimulated, String... options) {
        Runner runner = isSimulated ? new SimulatedRunner(null, null) : (_, _, _) -> Optional.empty();
        var target = new Target("Mine.java", Path.of("Mine.java"), Stage.find(stage));
        return CheckRequest.of(new Subject(target, runner), List.of(options));
    }

    private static Plan plan(String stage, boolean isSimulated, Mode mode, String... options) {
        return Plan.of(request(stage, isSimulated, options).with(mode));
    }

    private static Stream<Trial> lastTrials(Plan plan) {
        Plan.Batch batch = plan.batches().getLast();
        return batch.seeds().stream().map(batch.series()::trial);
    }

    /** Without a latency, a program's requests reach the store in order once the faults have ended. */
    @Test
    void aProgramGetsCounterRunsWithLatency() {
        long runsWithLatency = plan("4", false, Mode.DEFAULT).batches().stream()
                .flatMap(batch -> batch.seeds().stream().map(batch.series()::trial))
                .filter(trial -> trial.options().latencyMillis() > 0)
                .count();

        assertEquals(20, runsWithLatency);
    }

    @ParameterizedTest
    @CsvSource({
        "3c, true, DEFAULT, 84, 20, 0",
        "3d, true, DEFAULT, 72, 40, 0",
        "4, true, DEFAULT, 126, 20, 0",
        "5b, true, DEFAULT, 245, 3, 0",
        "5b, true, VERIFICATION, 245, 20, 0",
        "5b, true, EXERCISE, 245, 3, 0",
        "6b, true, EXERCISE, 237, 6, 0",
        "8b, true, DEFAULT, 49, 0, 200",
        "8b, false, DEFAULT, 1, 0, 6",
        "8b, true, OFFICIAL, 0, 20, 0",
        "3c, true, STRESS, 0, 0, 200",
        "3d, true, EXERCISE, 72, 10, 0",
        "8b, true, EXERCISE, 49, 3, 200",
        "3c, false, EXERCISE, 9, 3, 0"
    })
    void runsOfEachKind(String stage, boolean isSimulated, Mode mode, int small, int official, int stress) {
        Plan plan = plan(stage, isSimulated, mode);
        assertEquals(small, plan.runs(Phase.SMALL_RUNS));
        assertEquals(official, plan.runs(Phase.OFFICIAL_RUNS) + plan.runs(Phase.MORE_SEEDS));
        assertEquals(stress, plan.runs(Phase.STRESS_RUNS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3d", "4", "5b", "6b", "8b"})
    void aGradeCheckAndWatchDifferOnlyInTheirOfficialSeeds(String stage) {
        Plan grade = plan(stage, true, Mode.VERIFICATION);
        Plan check = plan(stage, true, Mode.DEFAULT);
        Plan watch = plan(stage, true, Mode.EXERCISE);

        assertTrue(replayOptions(grade).containsAll(replayOptions(check)));
        assertTrue(replayOptions(check).containsAll(replayOptions(watch)));
        assertEquals(replayOptions(rowsOf(grade)), replayOptions(rowsOf(watch)));
    }

    private static Plan rowsOf(Plan plan) {
        return new Plan(
                plan.request(),
                plan.batches().stream()
                        .filter(batch -> batch.series().row().firstSeed() > 1)
                        .toList());
    }

    @Test
    void aLargeRunKeepsItsSeedsWhereNoDrawnRunsReplaceThemOrALimitNeedsThem() {
        CheckRequest plain = request("5b", true);

        assertEquals(20, Plan.of(request("5b", true, "--rate", "900")).runs(Phase.OFFICIAL_RUNS));
        assertEquals(
                20,
                Plan.of(plain.within(List.of(Limit.of("server_msgs_per_op", 50))))
                        .runs(Phase.OFFICIAL_RUNS));
        assertEquals(7, Plan.of(plain.with(new SeedChoice.First(7))).runs(Phase.OFFICIAL_RUNS));
    }

    @ParameterizedTest
    @CsvSource({"3d, true", "4, true", "6b, true", "8b, true", "3c, false", "8b, false"})
    void askingForMoreKeepsEveryRunOfAPlainCheck(String stage, boolean isSimulated) {
        CheckRequest plain = request(stage, isSimulated);
        List<CheckRequest> more = List.of(
                plain.with(new SeedChoice.First(300)),
                plain.within(List.of(Limit.of("server_msgs_per_op", 50))),
                request(stage, isSimulated, "--faults", "loss"),
                request(stage, isSimulated, "--nemesis", "pause"));

        for (CheckRequest request : more) {
            assertTrue(replayOptions(Plan.of(request)).containsAll(replayOptions(Plan.of(plain))), request::toString);
            assertEquals(Optional.empty(), Omission.note(request));
        }
    }

    @Test
    void askingForLessMakesOnlyTheNamedRunsAndSaysSo() {
        CheckRequest plain = request("4", true);
        List<Trial> official = plain.trials().stream()
                .map(trial -> trial.with(Strictness.OFFICIAL))
                .toList();
        Map<String, CheckRequest> less = Map.of(
                "--seed", plain.with(SeedChoice.only(7)),
                "--seeds (or --test-count) 3", plain.with(new SeedChoice.First(3)),
                "--official", CheckRequest.of(plain.subject(), official, List.of()),
                "--stress", plain.with(Mode.STRESS),
                "--nemesis", request("4", true, "--nemesis", ""),
                "--rate", request("4", true, "--faults", "loss", "--rate", "5"));

        less.forEach((cause, request) -> {
            assertEquals(1, Plan.of(request).batches().size(), cause);
            assertTrue(Omission.note(request).orElseThrow().endsWith("remove " + cause), cause);
        });
    }

    static List<String> stages() {
        return Stage.ALL.stream().map(Stage::id).toList();
    }

    @ParameterizedTest
    @MethodSource("stages")
    void noTwoRowsOfAStageShareASeed(String stage) {
        List<Long> seeds = RunKinds.of(Stage.find(stage).orElseThrow()).stream()
.filter(row -> row.kind() != RunKind.OFFICIAL && row.kind() != RunKind.STRESS)
                .flatMap(kind -> Stream.concat(kind.seeds(true).stream(), kind.seeds(false).stream())
                        .distinct())
                .toList();

        assertEquals(seeds.stream().distinct().toList(), seeds);
    }

    private static Set<String> replayOptions(Plan plan) {
        return plan.batches().stream()
                .flatMap(batch -> batch.seeds().stream()
                        .map(seed -> batch.series().options(seed).replayCommand("check", seed)))
                .collect(Collectors.toSet());
    }

    @Test
    void processesGetAFailoverRunInStage8() {
        long failovers = lastTrials(plan("8b", false, Mode.EXERCISE))
                .flatMap(trial -> trial.stress().stream())
                .filter(stress -> stress.style() == StressStyle.FAILOVER)
                .count();
        assertEquals(1, failovers);
    }

    private static <T> Set<T> drawn(Function<Options, T> setting, String stage, String... options) {
        return lastTrials(plan(stage, true, Mode.STRESS, options))
                .map(Trial::options)
                .map(setting)
                .collect(Collectors.toSet());
    }

    @Test
    void stressKeepsToTheStagesFaultsAndToGivenOptions() {
        assertEquals(Set.of(2, 3, 5), drawn(Options::nodeCount, "6c"));
        assertEquals(Set.of(7), drawn(Options::concurrency, "3c", "--concurrency", "7"));
        assertEquals(Set.of(1), drawn(Options::nodeCount, "6a"));
        assertEquals(Set.of(4), drawn(Options::nodeCount, "6c", "--node-count", "4"));
        assertEquals(Set.of(Set.of(Fault.CRASH)), drawn(Options::faults, "3b", "--faults", "crash"));
        Set<Fault> used =
                drawn(Options::faults, "6c").stream().flatMap(Set::stream).collect(Collectors.toSet());
        assertEquals(Stage.find("6c").orElseThrow().chapter(), used);
    }
}
