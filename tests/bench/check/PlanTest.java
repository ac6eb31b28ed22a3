package bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.plan.Mode;
import bench.plan.Omission;
import bench.plan.Phase;
import bench.plan.RunKind;
import bench.plan.RunKinds;
import bench.plan.SeedChoice;
import bench.run.Arguments;
import bench.run.Proof;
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
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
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

        assertEquals(8, runsWithLatency);
    }

    /** Otherwise it is luck whether two requests reach one process within a millisecond. */
    @Test
    void aProgramOfStage2GetsABurstThatCanFailIt() {
        Plan.Batch burst = plan("2", false, Mode.DEFAULT)
                .only(Phase.SMALL_RUNS, 201, false)
                .batches()
                .getFirst();
        Options run = burst.series().trial(201).options();

        assertEquals(Proof.SAFETY, burst.series().proof());
        assertTrue(run.concurrency() > run.nodeCount() && run.rate() > 1000 * run.nodeCount(), run::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "3c, true, DEFAULT, 84, 20, 0",
        "3d, true, DEFAULT, 70, 10, 0",
        "4, true, DEFAULT, 126, 20, 0",
        "5b, true, DEFAULT, 242, 3, 0",
        "6b, true, EXERCISE, 239, 6, 0",
        "8b, true, DEFAULT, 49, 0, 200",
        "8b, false, DEFAULT, 2, 0, 6",
        "8b, true, OFFICIAL, 0, 20, 0",
        "3c, true, STRESS, 0, 0, 200",
        "8b, true, EXERCISE, 49, 3, 200",
        "3c, false, EXERCISE, 10, 1, 0"
    })
    void runsOfEachKind(String stage, boolean isSimulated, Mode mode, int small, int official, int stress) {
        Plan plan = plan(stage, isSimulated, mode);
        assertEquals(small, plan.runs(Phase.SMALL_RUNS));
        assertEquals(official, plan.runs(Phase.OFFICIAL_RUNS) + plan.runs(Phase.MORE_SEEDS));
        assertEquals(stress, plan.runs(Phase.STRESS_RUNS));
    }

    @ParameterizedTest
    @MethodSource("stages")
    void checkAndTheWorkshopMakeTheSameRuns(String stage) {
        for (boolean isSimulated : List.of(true, false)) {
            assertEquals(
                    replayOptions(plan(stage, isSimulated, Mode.DEFAULT)),
                    replayOptions(plan(stage, isSimulated, Mode.EXERCISE)));
        }
    }

    @Test
    void aLargeRunGetsManySeedsOnlyUnderOptionsThatNoOtherRunVaries() {
        assertEquals(20, Plan.of(request("5b", true, "--rate", "900")).runs(Phase.OFFICIAL_RUNS));
        assertEquals(20, Plan.of(request("5b", true, "--faults", "loss")).runs(Phase.OFFICIAL_RUNS));
        assertEquals(
                7, Plan.of(request("5b", true).with(new SeedChoice.First(7))).runs(Phase.OFFICIAL_RUNS));
    }

    /** One seed names a single run, as {@code --seed} does, so the counts begin at two. */
    @Property(tries = 60, seed = "1")
    void moreSeedsFaultsOrLimitsNeverRemoveARun(
            @ForAll("declaredStages") String stage,
            @ForAll boolean isSimulated,
            @ForAll("counts") int seeds,
            @ForAll @IntRange(min = 1, max = 30) int moreSeeds,
            @ForAll("faults") String fault) {
        var few = new SeedChoice.First(seeds);
        var more = new SeedChoice.First(seeds + moreSeeds);
        List<Limit> limits = List.of(Limit.of("server_msgs_per_op", 50));
        CheckRequest plain = request(stage, isSimulated);
        CheckRequest faulty = request(stage, isSimulated, fault.split(" "));

        assertKeepsRuns(
                plain.with(few),
                plain.with(more),
                faulty.with(few),
                plain.with(few).within(limits));
        assertKeepsRuns(faulty.with(few), faulty.with(more), faulty.with(few).within(limits));
    }

    @Provide
    Arbitrary<String> declaredStages() {
        return Arbitraries.of(stages());
    }

    /** The counts just below and at those that a check has by default. */
    @Provide
    Arbitrary<Integer> counts() {
        return Arbitraries.of(2, 3, 4, 5, 6, 19, 20, 47, 48, 199, 200);
    }

    @Provide
    Arbitrary<String> faults() {
        return Arbitraries.of("--faults loss", "--faults pause", "--nemesis pause");
    }

    private static void assertKeepsRuns(CheckRequest less, CheckRequest... more) {
        Set<String> runs = replayOptions(Plan.of(less));
        for (CheckRequest request : more) {
            assertTrue(replayOptions(Plan.of(request)).containsAll(runs), request::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"2, true", "3d, true", "4, true", "6b, true", "8b, true", "3c, false", "8b, false"})
    void askingForMoreKeepsEveryRunOfAPlainCheck(String stage, boolean isSimulated) {
        CheckRequest plain = request(stage, isSimulated);
        CheckRequest faulty = request(stage, isSimulated, "--faults", "loss");
        List<CheckRequest> more = List.of(
                plain.with(new SeedChoice.First(300)),
                plain.within(List.of(Limit.of("server_msgs_per_op", 50))),
                faulty,
                faulty.with(new SeedChoice.First(20)),
                request(stage, isSimulated, "--nemesis", "pause"));

        for (CheckRequest request : more) {
            assertKeepsRuns(plain, request);
            assertEquals(Optional.empty(), Omission.note(request));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "6b, --consistency-models serializable",
        "6b, --availability 0.9",
        "3d, --availability total",
        "8b, --availability 0.5"
    })
    void anOptionThatNamesARuleKeepsTheOtherRulesAndEveryRun(String stage, String option) {
        CheckRequest plain = request(stage, true);
        CheckRequest ruled = request(stage, true, option.split(" "));
        String name = option.split(" ")[0];
        Set<String> runs = replayOptions(Plan.of(ruled)).stream()
                .map(line -> line.replaceFirst(" " + name + " \\S+", ""))
                .collect(Collectors.toSet());

        // Stage 8 tells its official runs from stress runs by any option.
        replayOptions(Plan.of(plain))
                .forEach(run -> assertTrue(runs.contains(run.replace(" --node-count 3", "")), run));
        assertEquals(plain.trials().getFirst().task(), ruled.trials().getFirst().task());
        assertEquals(
                plain.trials().getFirst().limits(), ruled.trials().getFirst().limits());
        assertEquals(Optional.empty(), Omission.note(ruled));
    }

    @ParameterizedTest
    @MethodSource("stages")
    void nodesAndProgramsGetARunWithReorderedKeys(String stage) {
        for (boolean isSimulated : stage.equals("1") ? List.of(true) : List.of(true, false)) {
            assertTrue(replayOptions(plan(stage, isSimulated, Mode.DEFAULT)).stream()
                    .anyMatch(run -> run.contains("--wire maelstrom")));
        }
    }

    @Test
    void aFaultDoesNotMakeTheUsualNumberOfSeedsTooFew() {
        assertKeepsRuns(
                request("2", true), request("2", true, "--faults", "pause").with(new SeedChoice.First(3)));
    }

    @ParameterizedTest
    @CsvSource({"3d, ''", "5b, ''", "6b, ''", "8c, ''", "4, --faults loss", "6b, --availability 0.9"})
    void aReplayIsJudgedAsItsRow(String stage, String given) {
        String[] options = given.isEmpty() ? new String[0] : given.split(" ");
        for (Plan.Batch batch : Plan.of(request(stage, true, options)).batches()) {
            long seed = batch.seeds().getLast();
            List<String> words = batch.series().options(seed).words();
            if (!batch.series().row().kind().canPass()) {
                CheckRequest replay =
                        request(stage, true, Arguments.normalised(words).toArray(String[]::new));

                Plan.Batch only =
                        Plan.of(replay.with(SeedChoice.only(seed))).batches().getFirst();

                assertEquals(
                        batch.series().row().firstSeed(), only.series().row().firstSeed(), words::toString);
                assertEquals(batch.series().row().kind(), only.series().row().kind(), words::toString);
            }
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
        Stage declared = Stage.find(stage).orElseThrow();
        List<Long> seeds = RunKinds.of(declared).stream()
                .filter(row -> row.kind() != RunKind.OFFICIAL && row.kind() != RunKind.STRESS)
                .filter(row -> !declared.isStressed() || row.kind() != RunKind.LONG) // It repeats an official seed.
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
        assertEquals(Stage.find("6c").orElseThrow().faultsToSurvive(), used);
    }
}
