package bench.run;

import java.util.List;
import java.util.stream.Stream;

/**
 * A kind of run that aims at one race. A program has no time for the many drawn runs of a {@link RunBudget}, so it gets
 * these. A simulated node gets only those whose bugs the draws often miss. To add one:
 *
 * <ol>
 *   <li>Add it to a list such as {@link #LOG}, with seeds from 501 to 1000. Most races prove {@code SAFETY}. Give
 *       a program seeds only of a run with at most ten seconds of load. The long partition is the exception.
 *   <li>Try its options with {@code ./jbang check STAGE OPTIONS --seeds 10}. The solution must not fail, although it may
 *       be vacuous. A passing check does not list these runs, so try a wrong node too.
 *   <li>Run {@code ./jbang test PlanTest}, which fails if two runs of a stage share a seed, or if it counts that stage's
 *       runs and needs the new number. {@code ConditionsTest} fails if a run goes beyond the stage's task.
 * </ol>
 *
 * @param simulated how many seeds a simulated node gets
 * @param inRealTime how many seeds a program gets
 * @param options what differs from the official run
 */
public record Race(long firstSeed, int simulated, int inRealTime, Proof proof, String options) {
    private static final String CONTENTION = "--faults contention ";
    private static final String FOUR_CLIENTS = " --concurrency 4n";

    private static final String FEW_ADDS = "--rate 50 --time-limit 0.2 --nemesis=";

    /**
     * Faults end before the final reads. A latency stays, so it reorders what a program sends for such a read. Together
     * with contention, it would exceed the task's longest delay.
     */
    private static final String JITTER = "--latency 30 --latency-dist uniform ";

    private static final String PARTITIONED_ADDS = CONTENTION + "--rate 50 --time-limit 3 --nemesis-interval 0.5";

    /** Several requests reach a program within one millisecond. */
    static final List<Race> IDS = List.of(new Race(201, 0, 1, "--concurrency 16n --rate 5000 --time-limit 1"));

    /** Values arrive while a batch or its acknowledgement is under way, and no later value repairs the damage. */
    static final List<Race> BROADCAST = List.of(
            new Race(201, 0, 3, CONTENTION + "--rate 100 --time-limit 2 --nemesis-interval 0.3"),
            new Race(
                    204,
                    0,
                    3,
                    "--latency 100 --latency-dist uniform --rate 100 --time-limit 2 --nemesis-interval 0.3"));

    /** Few runs of 25 processes fit beside the official one. */
    static final List<Race> LARGE_BROADCAST =
            List.of(new Race(201, 0, 1, CONTENTION + "--time-limit 2 --nemesis-interval 0.3 --nemesis=partition"));

    /** The next add repairs most damage to a counter, so a run's last burst matters most, and the runs are short. */
    static final List<Race> COUNTER = List.of(
            new Race(201, 0, 6, CONTENTION + FEW_ADDS),
            new Race(207, 0, 4, JITTER + FEW_ADDS),
            new Race(211, 0, 2, PARTITIONED_ADDS),
            new Race(213, 0, 7, Proof.OVERLAP, CONTENTION + FEW_ADDS + FOUR_CLIENTS),
            new Race(220, 0, 3, Proof.OVERLAP, JITTER + FEW_ADDS + FOUR_CLIENTS),
            new Race(223, 0, 2, Proof.OVERLAP, PARTITIONED_ADDS + FOUR_CLIENTS),
            new Race(225, 0, 1, "--latency 200 --rate 3 --time-limit 2 --nemesis="));

    /** Races on short logs, then long logs, and then hundreds of logs. */
    static final List<Race> LOG = List.of(
            new Race(201, 0, 2, CONTENTION + "--concurrency 4n --rate 300 --time-limit 2 --max-writes-per-key 60"),
            new Race(203, 6, 6, CONTENTION + "--concurrency 3n --rate 100 --time-limit 9 --max-writes-per-key 4"),
            new Race(209, 2, 2, CONTENTION + "--rate 50 --time-limit 10 --max-writes-per-key 220"),
            new Race(211, 1, 0, CONTENTION + "--rate 50 --time-limit 36 --max-writes-per-key 1100"),
            new Race(212, 0, 1, CONTENTION + "--rate 200 --time-limit 7 --max-writes-per-key 1"));

    /** In the tiny runs, logical clocks tie. In the longer ones, one batch of a node overtakes another. */
    static final List<Race> TRANSACTIONS = List.of(
            new Race(201, 0, 8, CONTENTION + "--rate 50 --time-limit 0.1 --key-count 1 --nemesis="),
            new Race(
                    209,
                    0,
                    4,
                    CONTENTION + "--concurrency 4n --rate 300 --time-limit 1 --key-count 2"
                            + " --max-writes-per-key 4 --nemesis="),
            new Race(213, 0, 3, CONTENTION + "--rate 50 --time-limit 10 --key-count 3 --max-txn-length 8 --nemesis="));

    /** A transaction reads a peer's write and overwrites it within one tick of a wall clock, as the key's last write. */
    private static final Race SAME_TICK =
            new Race(216, 4, 1, "--rate 5000 --time-limit 0.3 --key-count 2 --max-writes-per-key 4 --nemesis=");

    /** Clients read at one node while it receives long transactions, which a burst or a partition has piled up. */
    private static final Race BACKLOG = new Race(
            221,
            2,
            0,
            Proof.OVERLOAD,
            CONTENTION + "--concurrency 16n --rate 120 --time-limit 4 --key-count 2 --max-txn-length 24"
                    + " --max-writes-per-key 5000 --nemesis=partition --nemesis-interval 0.7");

    static final List<Race> REPLICATION =
            Stream.concat(TRANSACTIONS.stream(), Stream.of(SAME_TICK, BACKLOG)).toList();

    private Race(long firstSeed, int simulated, int inRealTime, String options) {
        this(firstSeed, simulated, inRealTime, Proof.SAFETY, options);
    }
}
