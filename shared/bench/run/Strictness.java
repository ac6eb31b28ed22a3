package bench.run;

import bench.checker.Anomaly;

/**
 * Which anomalies fail a run that has no task. A stage's task decides that itself, unless this is {@link #OFFICIAL}.
 *
 * <h2>Violations that Maelstrom accepts</h2>
 *
 * <p>These fail a run by default, and are only notes with {@code --official}:
 *
 * <ul>
 *   <li>A reply has a missing, null or unknown field ({@code malformed answer}). Maelstrom treats that operation's
 *       outcome as unknown.
 *   <li>An echo times out or gets an indefinite error ({@code unanswered}). A definite error fails in both.
 *   <li>A read of a broadcast, a set or a register returns a value that no client sent ({@code phantom}).
 *   <li>A counter's value is no sum of the adds ({@code impossible read}), or a final read includes a rejected add
 *       ({@code aborted add}).
 *   <li>A {@code poll-skip} or {@code nonmonotonic-poll} follows a poll that returned an empty list for that key.
 *   <li>In {@code lin-kv}, a node replies with an error 20 or 22 that no linearization allows ({@code false error}).
 *   <li>A transaction's appends take effect in the wrong order ({@code reversed-appends}).
 *   <li>Another transaction writes a register between two writes of one transaction ({@code G0}), under
 *       {@code read-uncommitted} or a stronger model.
 *   <li>Transactions show one of these, and their model forbids it: {@code observed-transaction-vanishes},
 *       {@code fractured-read}, {@code causality-violation}, {@code causality-violation-process}, {@code own-future} or
 *       {@code internal-nil}.
 *   <li>Transactions show a cycle, {@code cyclic-versions} or a {@code dirty-update} that Maelstrom misses. The judge
 *       finds more of those because it includes indefinite transactions whose writes were read. It also orders writes by
 *       real time, by each client's own order, by reads of several keys, and by {@code installed} log lines.
 * </ul>
 *
 * <h2>Differences that remain with {@code --official}</h2>
 *
 * <ul>
 *   <li>The judge fails a run that misses a stage's limit on messages or latency. Maelstrom only prints the figures.
 *   <li>The judge fails a node at once if it prints a line that is not a message, names a sender or receiver that does
 *       not exist, or adds any field but an integer {@code id} beside {@code src}, {@code dest} and {@code body}.
 *       Maelstrom stops listening to that node, and judges the rest.
 *   <li>A node may write to a peer or service that has not started yet. Maelstrom logs "Invalid dest", and stops
 *       listening to the node.
 *   <li>The judge fails a node at once if it sends a client an {@code in_reply_to} that is not an integer, closes its
 *       standard input or output, or is stuck in a loop. Maelstrom lets that node's clients time out.
 *   <li>The judge fails a node that sends a message of more than 16 MB, floods the network, or is simulated and not
 *       deterministic. Maelstrom has no such rules.
 *   <li>If a transaction's reply lists other operations than its request, the judge treats the outcome as unknown.
 *       Maelstrom believes the reply.
 *   <li>A transaction that reads its own later write fails as {@code G1c}, under {@code read-committed} or a stronger
 *       model. For a register, Maelstrom passes it unless another transaction joins the cycle.
 *   <li>A {@code phantom} in a list always fails. Maelstrom may see only {@code incompatible-order}, which
 *       {@code read-uncommitted} allows.
 *   <li>In {@code kafka}, the judge passes a run in which a key is only ever polled as an empty list, where Maelstrom
 *       gives no verdict. It also passes one whose last poll is the first to return a key without an acknowledged send,
 *       which Maelstrom fails.
 *   <li>Maelstrom reorders the keys of a JSON object with more than eight, and rounds decimals to doubles, in every run.
 *       The judge's official run does so only with {@code --wire maelstrom}.
 *   <li>If the search for cycles gives up, the judge says so. Maelstrom passes the run.
 *   <li>In {@code echo}, {@code broadcast}, {@code g-set}, {@code kafka} and the counters, a client closes after an
 *       indefinite result. If a node then sends to it or on its behalf, Maelstrom drops that node's later messages
 *       without counting them. The judge reports a {@code late answer} or {@code late request}. It drops the later
 *       messages only with {@code --official}, and counts them.
 * </ul>
 */
public enum Strictness {
    /** Only those that Maelstrom rejects. */
    OFFICIAL,
    /** Every proven violation of the requested model. */
    DEFAULT,
    /** Suspicions too. With a task, it only ends a run at its first broken step rule. */
    STRICT;

    /** Returns the anomaly with the severity that it has at this level. */
    public Anomaly apply(Anomaly anomaly) {
        return switch (this) {
            case OFFICIAL -> anomaly.official();
            case DEFAULT -> anomaly;
            case STRICT -> anomaly.strict();
        };
    }
}
