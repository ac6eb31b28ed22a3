package bench.run;

import java.util.Set;
import sim.fault.Fault;

/**
 * A reason why a stage's solution need not survive some faults. No stage is excused from a fault of messages, since
 * such a fault does no harm where nodes send none.
 */
public enum Excuse {
    ALWAYS_REPLIES("Every echo needs a reply, and a paused or crashed node cannot send one.", Fault.PAUSE, Fault.CRASH),
    SINGLE_NODE("There is one node, and it keeps acknowledged writes only in memory.", Fault.CRASH),
    ASYNCHRONOUS_REPLICATION(
            "A node acknowledges a write before copying it to another node, so a crash can lose the only copy.",
            Fault.CRASH),
    OPTIONAL_STORE(
            "The task does not check that the data is in a store, so a node may keep it only in memory.", Fault.CRASH),
    NO_DISK("A node keeps its vote and its log only in memory, until stage 8c.", Fault.CRASH);

    private final String reason;
    private final Set<Fault> faults;

    Excuse(String reason, Fault... faults) {
        this.reason = reason;
        this.faults = Set.of(faults);
    }

    /** Returns the reason as a sentence. */
    public String reason() {
        return reason;
    }

    /** Returns the faults that {@code --faults all} leaves out. */
    public Set<Fault> faults() {
        return faults;
    }
}
