///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

// run: -w txn-rw-register --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --latency 20 --max-txn-length 2
// --latency-dist exponential
// caught for: G0
// caught for: G0-process
// caught for: G0-realtime
// caught for: G-single-item
// caught for: G-single-item-process
// caught for: G-nonadjacent-item-process
// seeds: 20
// look-alike: tests/gallery/nodes/rw-primary.java
//
// run: -w txn-rw-register --node-count 3 --concurrency 3n --rate 100 --time-limit 5 --latency 20
// --latency-dist exponential --consistency-models causal-cerone
// caught for: observed-transaction-vanishes
// caught for: fractured-read
// caught for: causality-violation
// seeds: 20
// look-alike: tests/gallery/nodes/rw-primary.java

import node.Notice;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * Writes are sent to the primary one by one, and nobody waits until they are there: one overtakes another on the way, be it of
 * the same transaction or of the client's next. The primary says in its log what it installs.
 */
final class TransactionNode extends RegisterTxnNode {
    record Install(JsonNode k, JsonNode v) implements Notice {}

    record Find(JsonNode k) implements Request<FindOk> {}

    record FindOk(JsonNode v) {}

    TransactionNode() {
        on(Txn.class, m -> execute(m.txn()));
        on(Find.class, m -> new FindOk(store.getOrDefault(m.k(), NullNode.instance)));
        on(Install.class, m -> {
            store.put(m.k(), m.v());
            log("installed [" + m.k() + ", " + m.v() + "]");
        });
    }

    @Override
    Op carryOut(Op op) {
        var primary = nodes().getFirst();
        if (op.isRead()) return op.with(rpc(primary, new Find(op.k())).v());
        send(primary, new Install(op.k(), op.v()));
        return op;
    }
}
