///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/ListTxnNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 3 --concurrency 3n --rate 100 --time-limit 5 --latency 20
// --latency-dist exponential --consistency-models read-atomic
// caught for: observed-transaction-vanishes
// told: but T2 < T1, because T2 then read key
// caught for: fractured-read
// seeds: 10
// look-alike: tests/gallery/nodes/append-primary.java

import node.Notice;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * One node carries out all that appends; the others answer who only reads, from copies. They get each list in a message of its
 * own. So a copy is never wrong, but for a while it has one list with what a transaction appended, and another without.
 */
final class TransactionNode extends ListTxnNode {
    record Copy(JsonNode key, ArrayNode list) implements Notice {}

    TransactionNode() {
        on(Txn.class, m -> {
            boolean readsOnly = m.txn().stream().allMatch(Op::isRead);
            return readsOnly ? execute(m.txn()) : rpc(nodes().getFirst(), new Execute(m.txn()));
        });
        on(Execute.class, m -> {
            var done = execute(m.txn());
            for (var peer : peers())
                m.txn().stream()
                        .filter(op -> !op.isRead())
                        .map(Op::k)
                        .distinct()
                        .forEach(key -> send(peer, new Copy(key, lists.get(key).deepCopy())));
            return done;
        });
        on(Copy.class, m -> lists.merge(m.key(), m.list(), (one, other) -> one.size() > other.size() ? one : other));
    }
}
