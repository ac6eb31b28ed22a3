package sim.runtime;

/**
 * Thrown in a node that the simulator stops, which fails the run. It is an error, so that no node catches it by
 * accident. Its message continues a sentence that begins with the node's id.
 */
public final class NodeEnded extends Error {
    private static final long serialVersionUID = 1;

    /** Why a node is stopped. */
    public enum Reason {
        /** It did something that no node may do, such as starting a thread. */
        MISCONDUCT,
        /** It would loop or block for ever. Detecting that takes seconds. */
        RUNAWAY,
        /** It would send messages for ever. */
        FLOOD,
        /** Its files have outgrown the quota. */
        FULL_DISK,
        /** An assertion failed, or it contradicted what a node had declared. */
        INVARIANT
    }

    private final Reason reason;

    public NodeEnded(String why) {
        this(why, Reason.MISCONDUCT);
    }

    public NodeEnded(String why, Reason reason) {
        super(why, null, false, true);
        this.reason = reason;
    }

    public static NodeEnded runaway(String why) {
        return new NodeEnded(why, Reason.RUNAWAY);
    }

    public static NodeEnded flood(String why) {
        return new NodeEnded(why, Reason.FLOOD);
    }

    public Reason reason() {
        return reason;
    }
}
