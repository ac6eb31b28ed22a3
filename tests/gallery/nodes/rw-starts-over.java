///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseTxnNode.java
//MAIN TransactionNode

// run: -w txn-rw-register --node-count 2 --concurrency 4n --rate 100 --time-limit 10 --faults service-timeout
// caught for: own-future
// seeds: 20
// look-alike: tests/gallery/nodes/rw-one-value.java
//
// run: -w txn-rw-register --node-count 2 --concurrency 4n --rate 100 --time-limit 10 --faults service-timeout
// caught for: cyclic-versions
// caught for: G1b
// caught for: G1c
// caught for: G1c-process
// caught for: G1c-realtime
// seeds: 30
// look-alike: tests/gallery/nodes/rw-one-value.java

import kv.Kv;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * Where the store does not answer, the transaction starts over. What it had written by then is still there, and its own reads
 * come upon it.
 */
final class TransactionNode extends BaseTxnNode {
    private final Kv<JsonNode> store = new Kv<>(this, Kv.LIN, JsonNode.class);

    TransactionNode() {
        on(Txn.class, m -> retry(() -> execute(m.txn())));
    }

    @Override
    Op carryOut(Op op) {
        var key = op.k().toString();
        if (op.isRead()) return op.with(store.read(key).orElse(NullNode.instance));
        store.write(key, op.v());
        return op;
    }
}
