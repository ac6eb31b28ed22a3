package bench.explain.finding;

import static bench.explain.finding.Advice.always;
import static bench.explain.finding.Advice.with;

import bench.explain.graph.EventGraph;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The general patterns of mistakes, each with its advice. Advice may propose something new, but must not speak of
 * anything as if the run had it unless it does: such words depend on a {@link Topic}.
 */
public enum Cause {
    NOT_SENT(
            Premise.NONE,
            always("Every update must reach every node that serves reads. Which node should send this one?")),
    FORGOTTEN(Premise.NONE, always("Keep a value for each receiver until that receiver has acknowledged it.")),
    LATE_TIMER(
            Premise.NONE,
            always("If that timer is meant to send the update, check the size and the unit of its delay.")),
    COMPARED_BY_IDENTITY(
            Premise.NONE,
            always("On strings and boxed numbers, == asks whether they are the same object. Use equals.")),
    CHANGED_BY_JSON(
            Premise.NONE,
            always("Values travel as JSON. Records of strings, numbers, enums and collections arrive unchanged.")),
    CALLED_TOO_EARLY(Premise.NONE, always("A node learns its id and its peers from init, after it is constructed.")),
    OVERWRITTEN(
            Premise.NONE,
            always("That change assumes that the old content is no longer needed. Check when that is not so.")),
    LOST_IN_RESTART(
            Premise.FAULT,
            always("A node's fields do not survive a crash. Save what must last in a store or on a peer before"
                    + " replying, and load it after a restart.")),
    APPLIED_TWICE(
            Premise.FAULT,
            always("Make updates idempotent:"),
            with(Topic.COUNTER, "send totals, or"),
            always("give each an id and ignore repeats.")),
    STALE_READ(
            Premise.STALE_STORE,
            with(
                    Topic.SEQ_KV,
                    "seq-kv may return an old value. Write a new value first, which brings this node's view up to"
                            + " date."),
            with(Topic.LWW_KV, "lww-kv may return an old value."),
            always("A read of lin-kv is always current.")),
    INTERLEAVED(
            Premise.RACE,
            always("Other tasks run during a wait. Finish the update before it, or allow for their changes.")),
    INTERLEAVED_IN_STORE(
            Premise.RACE, always("A key can change after it was read. Write with cas, and start over if that fails.")),
    WRONG_OUTCOME(
            Premise.NONE,
            always("A reply must match what happened. Acknowledge only a write that is known to have succeeded, and"
                    + " send a definite error only if nothing took effect."),
            with(Topic.TIMEOUT, "After a timeout, neither is known.")),
    REFUSED_COMMIT(
            Premise.NONE, always("Retry the commit in the node until that offset, or a higher one, is committed.")),
    UNCOORDINATED(
            Premise.NONE,
            always("Give the nodes disjoint ranges, one owner per key, or versions that all order alike.")),
    NOT_RESENT(
            Premise.FAULT,
            always("Resend until the receiver acknowledges, or let the nodes compare their state periodically.")),
    UNCAUGHT_EXCEPTION(
            Premise.NONE,
            always("An exception skips the rest of its task. Fix its cause, or catch it where it is expected.")),
    DEPENDS_ON_A_PEER(
            Premise.FAULT,
            always("A fault can cut a node off from anything that it depends on. Check which nodes the task lets"
                    + " this request depend on.")),
    ENDLESS_WAIT(
            Premise.NONE,
            always("Check what is meant to end the wait, and that it can happen while this task waits."),
            with(Topic.RETRY, "A retry needs fresh inputs."),
            with(Topic.EXCEPTION, "A task that throws must still wake the tasks that wait for it.")),
    LOOP(Premise.NONE),
    SILENCE(Premise.NONE),
    EXCESS_MESSAGES(
            Premise.NONE,
            always("Send each value to each node once, and several values per message."),
            with(
                    Topic.RESEND,
                    "Resend only what a peer has not acknowledged, and wait longer than a round trip before you do."));

    private final Premise premise;
    private final List<Advice> advice;

    Cause(Premise premise, Advice... advice) {
        this.premise = premise;
        this.advice = List.of(advice);
    }

    public Premise premise() {
        return premise;
    }

    /** Returns the advice, without the parts about things that {@code run} does not contain. It may be empty. */
    public String advice(EventGraph run) {
        return advice.stream()
                .filter(part -> part.appliesTo().test(run))
                .map(Advice::text)
                .collect(Collectors.joining(" "));
    }

    /** Returns the name in the result JSON, such as {@code not resent}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
