package bench.run;

import bench.run.DrawnRuns.Load;
import bench.run.DrawnRuns.Range;
import bench.run.RunKind.Fixed;
import bench.run.RunKind.Size;
import bench.workload.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The table of the runs that a check makes beside the official and stress runs. {@link Stages} gives each stage its
 * rows and a {@link RunBudget}, and every verb then makes them. A program has no time for the budget's many drawn runs,
 * so it gets fixed races. A simulated node gets only those whose bugs the draws often miss. To add a kind of run:
 *
 * <ol>
 *   <li>For a race, add a line to the end of a list of races, which allots its seeds. Otherwise declare a {@link RunKind}
 *       with seeds from 301 to 1000, and pass it to {@code withRuns} in {@link Stages}. Most are {@code SMALL_AND_TUNED}
 *       and prove {@code SAFETY}. Give a program seeds only of a run with at most ten seconds of load.
 *   <li>Try its options with {@code ./jbang check STAGE OPTIONS --seeds 10}. The task must allow what they do to a node,
 *       so the solution must not fail. It may be vacuous. A passing check does not list these runs, so try a wrong node too.
 *   <li>Run {@code ./jbang test PlanTest}, which fails if two rows of a stage share a seed, or if it counts that
 *       stage's runs and needs the new number.
 * </ol>
 */
final class RunKinds {
    private static final int SMALL = 48;
    private static final long FIRST_RACE = 201;
    private static final String CONTENTION = "--faults contention ";

    /** Faults end before the final reads. A latency stays, so it reorders what a program sends for such a read. */
    private static final String JITTER = "--latency 5 --latency-dist uniform ";

    private static final String FOUR_CLIENTS = " --concurrency 4n";

    /** A program gets one short run in place of the many small ones, which take too long in real time. */
    static final List<RunKind> OF_EVERY_STAGE = List.of(
            new RunKind(Size.SMALL, 99, 0, 1, Proof.SHORT_RUN, new Fixed("--time-limit 2")),
            new RunKind(Size.SMALL_AND_TUNED, 100, 1, 0, Proof.SERVICE, RunKinds::serviceRun),
            new RunKind(
                    Size.SMALL,
                    1,
                    SMALL,
                    0,
                    Proof.SAFETY,
                    new DrawnRuns(1, SMALL, RunKinds::smallLoad, Optional.empty())));

    /** Requests come faster than a node gets a reply from a service, and each seed has 20 more of them. */
    static final List<RunKind> OVERLAPPING = List.of(new RunKind(
            Size.SMALL,
            SMALL + 1,
            8,
            2,
            Proof.OVERLAP,
            (seed, given, _) ->
                    given.with("--concurrency 4n --rate 1000 --time-limit " + (seed - SMALL) * 20.0 / 1000)));

    /** Values arrive while a batch or its acknowledgement is under way, and no later value repairs the damage. */
    static final List<RunKind> BROADCAST_RACES = races(
            FIRST_RACE,
            Proof.SAFETY,
            new Race(0, 3, CONTENTION + "--rate 100 --time-limit 2 --nemesis-interval 0.3"),
            new Race(0, 3, "--latency 100 --latency-dist uniform --rate 100 --time-limit 2 --nemesis-interval 0.3"));

    /** Few runs of 25 processes fit beside the official one. */
    static final List<RunKind> LARGE_BROADCAST_RACES = races(
            FIRST_RACE,
            Proof.SAFETY,
            new Race(2, 1, CONTENTION + "--time-limit 2 --nemesis-interval 0.3 --nemesis=partition"));

    /** The next add repairs most damage to a counter, so a run's last burst matters most, and the runs are short. */
    static final List<RunKind> COUNTER_RACES = counterRaces(FIRST_RACE, Proof.SAFETY, "");

    static final List<RunKind> OVERLAPPING_COUNTER_RACES =
            counterRaces(after(COUNTER_RACES), Proof.OVERLAP, FOUR_CLIENTS);

    /** Races on short logs, then long logs, and then hundreds of logs. */
    static final List<RunKind> LOG_RACES = races(
            FIRST_RACE,
            Proof.SAFETY,
            new Race(2, 2, CONTENTION + "--concurrency 4n --rate 300 --time-limit 2 --max-writes-per-key 60"),
            new Race(6, 6, CONTENTION + "--concurrency 3n --rate 100 --time-limit 9 --max-writes-per-key 4"),
            new Race(2, 2, CONTENTION + "--rate 50 --time-limit 10 --max-writes-per-key 220"),
            new Race(1, 0, CONTENTION + "--rate 50 --time-limit 36 --max-writes-per-key 1100"),
            new Race(1, 1, CONTENTION + "--rate 200 --time-limit 7 --max-writes-per-key 1"));

    /** In the tiny runs, logical clocks tie. In the slow ones, one batch of a node overtakes another. */
    static final List<RunKind> TRANSACTION_RACES = races(
            FIRST_RACE,
            Proof.SAFETY,
            new Race(0, 8, CONTENTION + "--rate 50 --time-limit 0.1 --key-count 1 --nemesis="),
            new Race(
                    0,
                    4,
                    CONTENTION
                            + "--concurrency 4n --rate 300 --time-limit 1 --key-count 2 --max-writes-per-key 4"
                            + " --nemesis="),
            new Race(0, 3, CONTENTION + "--rate 50 --time-limit 10 --key-count 3 --max-txn-length 8 --nemesis="));

    /** A transaction reads a peer's write and overwrites it within one tick of a wall clock, as the key's last write. */
    static final List<RunKind> OVERWRITE_RACES = races(
            after(TRANSACTION_RACES),
            Proof.SAFETY,
            new Race(4, 1, "--rate 5000 --time-limit 0.3 --key-count 2 --max-writes-per-key 4 --nemesis="));

    /** Runs that make common what the official runs make once by chance or never. */
    private record Race(int simulated, int inRealTime, String options) {}

    private RunKinds() {}

    /** Most bugs need few operations. The runs grow to a twentieth of the official run, at about its rate. */
    private static Load smallLoad(Options official) {
        double seconds = official.timeLimit().toNanos() / 1e9;
        var operations = new Range(4, Math.clamp(0.05 * official.rate() * seconds, 128, 1000));
        return new Load(operations, new Range(official.rate() / 8, official.rate() * 8), seconds);
    }

    /**
     * The long run finds state that overflows or collides, and should cost about as much as a few official runs. The
     * idle ones find a node that needs further requests to finish its work.
     */
    static List<RunKind> longAndIdle(String longRun) {
        return List.of(
                new RunKind(Size.EXTRA, 101, 1, 0, Proof.EVERYTHING, new Fixed(longRun)),
                new RunKind(
                        Size.EXTRA, 102, 2, 0, Proof.SHORT_RUN, new Fixed("--rate 0.5 --time-limit 20 --nemesis=")));
    }

    /**
     * A request that never succeeds is often retried without a pause. With a latency, such a loop makes hundreds of
     * turns before the run ends, and not tens of thousands. An official run confirms the finding without that latency.
     */
    private static RunOptions serviceRun(long seed, RunOptions given, List<Trial> official) {
        RunOptions options = given.with("--rate 20 --time-limit 2 --nemesis=");
        return official.getFirst().options().latencyMillis() > 0 ? options : options.with("--latency 10");
    }

    private static List<RunKind> counterRaces(long firstSeed, Proof proof, String clients) {
        return races(
                firstSeed,
                proof,
                new Race(0, 10, CONTENTION + JITTER + "--rate 50 --time-limit 0.2 --nemesis=" + clients),
                new Race(0, 2, CONTENTION + "--rate 50 --time-limit 3 --nemesis-interval 0.5" + clients));
    }

    private static List<RunKind> races(long firstSeed, Proof proof, Race... races) {
        var rows = new ArrayList<RunKind>();
        for (Race race : races) {
            long seed = rows.isEmpty() ? firstSeed : after(rows);
            rows.add(new RunKind(
                    Size.SMALL_AND_TUNED, seed, race.simulated(), race.inRealTime(), proof, new Fixed(race.options())));
        }
        return List.copyOf(rows);
    }

    private static long after(List<RunKind> rows) {
        return rows.getLast().nextSeed();
    }
}
