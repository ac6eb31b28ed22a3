///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseTxnNode.java
//MAIN TransactionNode

// run: 6a --time-limit 5 --rate 200
// caught for: vacuous
// told: no transaction read a value that another transaction wrote
// warned of: nothing-read
// seeds: 5

// run: -w txn-list-append --node-count 1 --concurrency 4n --rate 100 --time-limit 5 --consistency-models read-committed
// warned of: nothing-read
// seeds: 5
// look-alike: tests/gallery/nodes/append-primary.java

import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Values are put under the key as text and looked up under the key as a number: nothing is ever found. */
final class TransactionNode extends BaseTxnNode {
    private final Map<Object, JsonNode> store = new HashMap<>();

    TransactionNode() {
        on(Txn.class, m -> execute(m.txn()));
    }

    @Override
    Op carryOut(Op op) {
        if (op.isRead()) return op.with(store.getOrDefault(op.k(), NullNode.instance));
        store.put(op.k().toString(), op.v());
        return op;
    }
}
