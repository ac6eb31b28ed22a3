package bench.run;

import java.util.List;
import java.util.Set;
import sim.fault.Aim;
import sim.fault.Fault;

/** The kinds of stress run. The seeds take them in turn, so that a few seeds cover them all. */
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
    CONGESTED_CHASE;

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
            case CHASE -> Set.of(Fault.PARTITION);
            case AMBUSH -> Set.of(Fault.PARTITION, Fault.DUPLICATION, Fault.CLOCK, Fault.POWER_LOSS);
            case CONGESTED_CHASE -> Set.of(Fault.PARTITION, Fault.REORDERING);
        };
    }

    /** Returns how many times as long as Maelstrom's its clients wait for a reply. */
    int timeoutFactor() {
        return this == AMBUSH || this == CONGESTED_CHASE ? PATIENT_TIMEOUT_FACTOR : 1;
    }
}
