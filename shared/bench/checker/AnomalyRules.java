package bench.checker;

import java.util.Optional;

/** The rule that each anomaly breaks, in the words of the catalogue, {@code challenges/exercises/anomalies.toml}. */
public final class AnomalyRules {
    // Generated from the catalogue by WRITE_ANOMALIES=1 ./jbang test AnomalyCatalogTest; do not edit
    private static final String RULES = """
        duplicated: A value that must be unique may appear only once.
        diverged: All nodes must agree in the end, whatever the order in which updates reached them.
        stale: A client must not read an older state than it has already seen or written.
        phantom: A read may return only values that a client has written.
        G1a: A definite error promises that the operation did not happen, so no read may show it.
        mismatch: An echo must carry the payload of its request.
        unanswered: Every request must get its reply in time.
        lost: Every acknowledged value must reach every node, and stay there.
        never-read: After a value is acknowledged, a read must succeed, to show that the value survived.
        too many messages: The nodes must stay within the limit on messages per operation.
        too slow: Values must become readable on every node within the limit on latency.
        missed limit: Each measured figure must stay within the limit that the assignment or the command sets.
        wrong final read: A final read must return the sum of the adds that took effect.
        impossible read: A read must return a sum of adds that clients have made.
        aborted add: An add that was reported as failed must not be counted.
        inconsistent-offsets: An offset of a log must always hold the same message.
        duplicate: A message may appear at only one offset.
        lost-write: A message whose send was acknowledged must stay in the log.
        unseen: Polls must return every acknowledged message in the end.
        poll-skip: A client must not miss a message between one poll and the next.
        int-poll-skip: A poll must not jump over a message.
        nonmonotonic-poll: Each poll of a client must continue after the offsets of its previous one.
        int-nonmonotonic-poll: The offsets in a poll's reply must increase.
        nonmonotonic-send: A client's later send to a log must get a higher offset.
        only-empty-polls: A poll's reply should leave out a log for which it has no messages.
        committed-offset-backwards: A committed offset must not disappear or move backwards.
        committed-offset-beyond-end: A committed offset must not lie beyond the end of its log.
        committed-offset-phantom: A node may list only offsets that a client has committed.
        committed-offset-unseen: Every node must list an acknowledged commit in the end.
        internal: A read must agree with the earlier operations of its own transaction.
        internal-nil: A read must agree with the earlier operations of its own transaction.
        non-repeatable-read: Two reads of a key in one transaction must agree, unless it writes the key in between.
        forgotten-write: A final read must not miss an acknowledged write that nothing has replaced.
        nonmonotonic-read: A client must not read an older value of a key than it has already read or written.
        own-future: A read must not return what its own transaction writes only later.
        future-read: A read must not return what its own transaction writes only later.
        reversed-appends: A transaction's appends must take effect in the order in which it made them.
        nothing-read: Reads must return the values that were written.
        nothing-shared: A write through one node must become readable on the others.
        G0: The writes of transactions must take effect in the same order on every key.
        G0-process: The writes of transactions must take effect in the same order on every key. Each client's \
        transactions count in the order in which it made them.
        G0-realtime: The writes of transactions must take effect in the same order on every key. A transaction that \
        finished before another began must come first.
        cyclic-versions: All reads and writes of a key must agree on the order in which it got its values.
        G1b: Other transactions may see only the last value that a transaction writes to a key.
        G1c: Transactions must not see or overwrite each other in a circle, as when A saw B and B saw A.
        G1c-process: Transactions must not see or overwrite each other in a circle, as when A saw B and B saw A. \
        Each client's transactions count in the order in which it made them.
        G1c-realtime: A client must not read a write before it was made, or before a write that it depends on.
        dirty-update: A committed write must not build on the write of an aborted transaction.
        duplicate-elements: An append must take effect at most once.
        incompatible-order: All reads of a list must agree on the order of its elements.
        G-single-item: A transaction that depends on another must not miss any of that other's writes.
        G-single-item-process: A transaction that depends on another must not miss any of that other's writes. Each \
        client's transactions count in the order in which it made them.
        G-single-item-realtime: A transaction that depends on another must not miss any of that other's writes. A \
        transaction that finished before another began must come first.
        G-nonadjacent-item: All transactions must see the commits of others in the same order.
        G-nonadjacent-item-process: All transactions must see the commits of others in the same order. Each client's \
        transactions count in the order in which it made them.
        G-nonadjacent-item-realtime: All transactions must see the commits of others in the same order. A \
        transaction that finished before another began must come first.
        G2-item: The result must equal that of running the transactions one at a time.
        G2-item-process: The result must equal that of running the transactions one at a time. Each client's \
        transactions count in the order in which it made them.
        G2-item-realtime: The result must equal that of running the transactions one at a time. A transaction that \
        finished before another began must come first.
        lost-update: Two transactions must not both update the same version of a key.
        fractured-read: A transaction must see all of another's writes, or none of them.
        observed-transaction-vanishes: Once a transaction has seen part of another, it must see the rest.
        causality-violation: A transaction that sees a write must also see the writes that led to it.
        causality-violation-process: A transaction that sees a write must also see the writes that led to it. Each \
        client's transactions count in the order in which it made them.
        two leaders: A term has at most one leader, and a node may name only the leader of its current term.
        no leader: A majority of nodes that can reach each other must elect a leader.
        unstable leader: The nodes must keep their leader for as long as nothing fails.
        nonlinearizable: Each operation must appear to take effect at one instant between its request and its reply.
        false error: An error such as "the key does not exist" must be true at some moment of the request.
        null read: A read of a missing key must be answered with error 20, not with null.
        broken rule: Each step of a node must follow the rules of its protocol.
        no failover: A majority of nodes that can reach each other must serve requests without the others.
        members not replaced: Once the faults are over, every change of members must succeed, and the new members \
        must serve.
        no catch-up: A new node must have the data before it becomes a member.
        forbidden service: From stage 8 on, the nodes must not use Maelstrom's key-value stores or other services.
        stranded shard: After the faults, every shard must serve its keys and be able to move.
        locked key: After the faults, no key may stay locked.
        false move: A node may confirm a shard's move only once the new group has taken the shard over.
        needless abort: A transaction across shards must commit if no other transaction uses its keys.
        leftover data: A group must delete a shard from its files once the shard has moved away.
        node failure: A node must not exit, hang, break an assertion, flood the network, or print stray text.
        exception: Handlers and timers must not throw exceptions that nothing catches.
        never ok: Every type of request must succeed at least once.
        malformed answer: A reply must have the form that the protocol requires.
        malformed error: An error reply must have an integer code.
        unavailable: The share of requests that the task requires must succeed, even during faults.
        mostly unanswered: At least half of the requests of each type must get a reply, without faults and at a \
        latency of up to 5 ms.
        unresponsive: A node must reply to requests while no fault is active.
        out of service: A node must serve every type of request again soon after the last fault.
        stray message: A client may receive only replies to its own requests.
        stray answer: A client may receive only replies to its own requests.
        second answer: A request may get only one reply.
        late answer: A node must reply before its client has given up waiting.
        late request: A node must not forward a request under the name of a client that has given up waiting.
        unknown request: A node may send a store only the types of request that the store knows.
        not deterministic: The same seed must give the same run.
        """;

    private AnomalyRules() {}

    /** Returns nothing for an anomaly that breaks no rule, or that belongs to a user's own workload. */
    public static Optional<String> of(String anomaly) {
        String label = anomaly + ": ";
        return RULES.lines()
                .filter(line -> line.startsWith(label))
                .findFirst()
                .map(line -> line.substring(label.length()));
    }
}
