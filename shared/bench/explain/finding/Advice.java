package bench.explain.finding;

/**
 * What an explanation can propose. An analysis gives an order only where the run shows a decision that goes against it.
 * Where the run only shows where a value went, the node may already try to obey, so the text names the usual cause.
 */
public enum Advice {
    FORWARD("Usually a node keeps an update to itself, and does not forward it to every other node."),
    RESEND("Usually the sender sends an update only once, or stops resending before it is acknowledged."),
    KEEP_UNTIL_ACKNOWLEDGED("Usually a node removes a value before every receiver has acknowledged that very value."),
    SHORTEN_TIMER("If that timer is meant to send the update, shorten its delay."),
    USE_EQUALS("On strings and boxed numbers, == asks whether they are the same object. Use equals."),
    KEEP_HIGHEST_COMMIT("Usually commits arrive out of order, and the node does not keep the highest offset."),
    SAVE_FIRST("Usually the node replies before it has saved the value. Its fields do not survive a crash."),
    IGNORE_REPEATS("Usually a retry or a duplicate counts again because no stable id marks it as a repeat."),
    WRITE_BEFORE_READ("Before each read, write a unique value to seq-kv, which brings this node's view up to date."
            + " Writing an unchanged value does not help."),
    WRITE_UNIQUE_VALUE("Write a value that no node has written before, such as a random number."),
    ASK_AGAIN("Do not remember that a key of the store was missing. Another node can write it at any moment."),
    USE_LIN_KV("lww-kv may return an old value. Keep this key in lin-kv, whose reads are always current."),
    FINISH_BEFORE_WAIT("Other tasks run during a wait. Finish the update before it, or allow for their changes."),
    USE_CAS("A value that was read can be out of date. Write with cas, and start over if that fails."),
    ACKNOWLEDGE_LATER("Acknowledge a write only after the store has accepted it."),
    REFUSE_ONLY_IF_CERTAIN("Send a definite error only if the node knows that nothing took effect."),
    RETRY_COMMIT("Retry the commit in the node until that offset, or a higher one, is committed."),
    DISTINGUISH_IDS("Usually the id lacks a part that only its node uses, or that part overlaps another."),
    CONFLICTING_WRITES("Usually replicas differ because the last write to arrive wins, two timestamps tie, or a clock"
            + " ignores the timestamps that it receives."),
    AGREE_ON_OWNER("Usually the nodes disagree about which of them assigns a key's offsets."),
    CHANGE_RETRY("The store rejected the same request each time. Change it before you retry."),
    WAIT_FOR_RESPONSE("Wait longer than a round trip before you send a message again."),
    SEND_ONLY_CHANGES("Do not send a peer the same values again once it has responded."),
    FORWARD_ONLY_NEW("Pass a message on only if it is new to this node."),
    BATCH("Send several values per message."),
    USE_FEWER_LINKS("Send each value along fewer links, so that it reaches each node once.");

    private final String text;

    Advice(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
