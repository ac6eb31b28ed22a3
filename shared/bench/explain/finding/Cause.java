package bench.explain.finding;

import java.util.Locale;

/** The general patterns of mistakes, each with its advice. */
public enum Cause {
    NOT_SENT(
            Premise.NONE,
            "Every update must reach every node that serves reads, in a message or through a store. Check which node is"
                    + " meant to send this one, and to whom."),
    FORGOTTEN(
            Premise.NONE,
            "The sender let go of the value before this receiver had it. Keep it for each receiver until that receiver"
                    + " has acknowledged that value."),
    LATE_TIMER(Premise.NONE, "If that timer is meant to send the update, check the size and the unit of its delay."),
    COMPARED_BY_IDENTITY(
            Premise.NONE, "On strings and boxed numbers, == asks whether they are the same object. Use equals."),
    OVERWRITTEN(
            Premise.NONE, "That change assumes that the old content is no longer needed. Check when that is not so."),
    LOST_IN_RESTART(
            Premise.FAULT,
            "A node's fields do not survive a crash. Save what must last in a store or on a peer before replying, and"
                    + " load it after a restart."),
    APPLIED_TWICE(
            Premise.FAULT,
            "Retries and the network can both repeat an update. Make it idempotent: send totals instead of increments,"
                    + " or give each update an id and ignore repeats."),
    STALE_READ(
            Premise.STALE_STORE,
            "seq-kv and lww-kv may return an old value. With seq-kv, write a new value first, which brings this node's"
                    + " view up to date. Otherwise use lin-kv."),
    INTERLEAVED(
            Premise.RACE,
            "Other tasks run while this one waits, and they may change its fields. Finish the update before the wait,"
                    + " or allow for their changes after it."),
    INTERLEAVED_IN_STORE(
            Premise.RACE,
            "Other requests can change a key after a handler has read it. Write with cas, and start over if that"
                    + " fails."),
    WRONG_OUTCOME(
            Premise.NONE,
            "A reply must match what happened. Acknowledge only a write that is known to have succeeded, and send a"
                    + " definite error only if nothing took effect. After a timeout, neither is known."),
    UNCOORDINATED(
            Premise.NONE,
            "Nodes that decide separately need a rule that keeps them consistent: disjoint ranges, one owner per key,"
                    + " or versions that every node orders in the same way."),
    NOT_RESENT(
            Premise.FAULT,
            "A fault can outlast any deadline. Resend until the receiver acknowledges, or let the nodes compare their"
                    + " state periodically."),
    UNCAUGHT_EXCEPTION(
            Premise.NONE,
            "An exception ends its task and skips the code after it. Fix what throws it, or catch it where it is"
                    + " expected, and release locks in a finally block."),
    DEPENDS_ON_A_PEER(
            Premise.FAULT,
            "A fault can cut a node off from any peer or service. To stay available, reply from local state, and"
                    + " exchange updates in the background."),
    ENDLESS_WAIT(
            Premise.NONE,
            "Check that the wait or the retry can ever succeed: a retry needs fresh inputs, and every path, also one"
                    + " that throws, must wake the tasks that wait for it."),
    EXCESS_MESSAGES(
            Premise.NONE,
            "Send each value to each node once, and several values per message. Resend only what a peer has not"
                    + " acknowledged, and wait longer than a round trip before you do.");

    private final Premise premise;
    private final String advice;

    Cause(Premise premise, String advice) {
        this.premise = premise;
        this.advice = advice;
    }

    public Premise premise() {
        return premise;
    }

    public String advice() {
        return advice;
    }

    /** Returns the name in the result JSON, such as {@code not resent}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
