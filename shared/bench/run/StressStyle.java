package bench.run;

import bench.workload.Generator;
import bench.workload.Options;
import bench.workload.Workload;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import sim.fault.Aim;
import sim.fault.Fault;
import sim.nemesis.Minorities;

/**
 * The kinds of stress run. The seeds take them in turn, so that a few seeds cover them all. The last six come only from
 * a {@linkplain StageRuns stage's own runs}.
 */
public enum StressStyle {
    /** Faults come and go at the run's pace. */
    PACED,

    /** The same, followed by a period without faults in which the nodes must recover. */
    RECOVERY,

    /** A {@linkplain Aim#CHASE chase}. The nodes set its pace, and its other faults are rare. */
    CHASE,

    /** {@linkplain Aim#AMBUSH Ambushes}, with clients that wait for what a node replies after its own timeouts. */
    AMBUSH,

    /**
     * A chase in which most messages are a second or two late. The replies to a node's attempt arrive during a later
     * one, and the attempts of different nodes overlap.
     */
    CONGESTED_CHASE,

    /** {@linkplain Aim#MINORITIES One minority after another} is out for long, while clients write to many keys. */
    FAILOVER,

    /**
     * A congested chase, while clients write to many keys. Then each node in turn is cut off, so that the others have
     * to serve from their replicas.
     */
    DIVERGENCE,
    /** A chase in which {@linkplain Aim#OLD_MESSAGES old messages} come back. */
    OLD_MESSAGES,
    /** Outages of minutes, each just after {@linkplain Aim#CONFIRMATION a confirmation}. */
    LONG_OUTAGES,
    /** Nodes {@linkplain Aim#STALL stall} for nearly as long as their clients wait. */
    STALLS,
    /** A leader loses a backlog, {@linkplain Aim#RETURNING_LEADER leads again}, and gets the old replies. */
    RETURNING_LEADER;

    private static final List<StressStyle> CYCLE = List.of(
            PACED, CHASE, RECOVERY, PACED, CHASE, RECOVERY, AMBUSH, CHASE, RECOVERY, CONGESTED_CHASE, CHASE, AMBUSH);

    private static final int PATIENT_TIMEOUT_FACTOR = 5;

    public static StressStyle of(long seed) {
        return CYCLE.get(Math.floorMod(seed - 1, CYCLE.size()));
    }

    public boolean isPaced() {
        return this == PACED || this == RECOVERY;
    }

    /** Returns the faults that such a run always has, if they are allowed. */
    public Set<Fault> essentialFaults() {
        return switch (this) {
            case PACED, RECOVERY -> Set.of();
            case CHASE, LONG_OUTAGES -> Set.of(Fault.PARTITION);
            case STALLS -> Set.of(Fault.PAUSE);
            case OLD_MESSAGES -> Set.of(Fault.PARTITION, Fault.DUPLICATION);
            case AMBUSH -> Set.of(Fault.PARTITION, Fault.DUPLICATION, Fault.CLOCK, Fault.POWER_LOSS);
            case CONGESTED_CHASE, DIVERGENCE -> Set.of(Fault.PARTITION, Fault.REORDERING);
            case FAILOVER -> Minorities.KINDS;
            case RETURNING_LEADER -> Set.of(Fault.PARTITION, Fault.LOSS, Fault.DUPLICATION);
        };
    }

    /** Returns how many times as long as Maelstrom's its clients wait for a reply. */
    int timeoutFactor() {
        return this == AMBUSH || isCongested() ? PATIENT_TIMEOUT_FACTOR : 1;
    }

    public boolean isCongested() {
        return this == CONGESTED_CHASE || this == DIVERGENCE;
    }

    <A> Generator<A> generator(Workload<A> workload, Options options, RandomGenerator random) {
        return switch (this) {
            case FAILOVER, DIVERGENCE, LONG_OUTAGES, STALLS, RETURNING_LEADER ->
                workload.manyKeysGenerator(options, random);
            default -> workload.stressGenerator(options, random);
        };
    }
}
