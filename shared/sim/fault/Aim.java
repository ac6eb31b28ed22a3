package sim.fault;

/** A kind of moment at which a fault can be aimed. The fault hits the node that the moment belongs to. */
public enum Aim {
    /** The node has sent more messages than any other lately. It is often a leader or a hub. */
    BUSIEST_SENDER,

    /** The node sends, or is about to receive, a message of a type that is rare in this run, such as a vote. */
    RARE_MESSAGE,

    /** A sync of the node's disk has returned. */
    SYNC,

    /** The node calls {@link node.SimulatorHints#mark}. */
    MARK,

    /**
     * Every mark, or if the nodes mark nothing, every rare message or new busiest sender. The fault begins some
     * messages later and holds until the next one, so each new leader is cut off in turn.
     */
    CHASE,

    /** The node is working on a client's request. The fault lasts for seconds, whatever the interval is. */
    AMBUSH,

    /**
     * No moment in particular: one minority of the nodes after another is cut off, paused or down for one interval, so a
     * cluster that depends on any particular nodes stands still at some point. Nodes that are labelled with
     * several groups also lose the links between the groups, and the majority of each group in turn.
     */
    MINORITIES,
    /** The node changes its role or finishes something, and gets old messages again. This needs duplication. */
    OLD_MESSAGES,
    /** The node confirms a client's request. It is cut off for one interval, and so is each group. This needs partitions. */
    CONFIRMATION,
    /** The node is about to get a peer's reply for a client's request. It pauses for one interval. This needs pauses. */
    STALL,
    /**
     * The node leads. It is cut off with one follower, replaced, elected again, and given that follower's old messages.
     * This needs five nodes, partitions, loss and duplication.
     */
    RETURNING_LEADER
}
