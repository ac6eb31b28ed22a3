///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredListsNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --consistency-models read-committed
// caught for: phantom
// seeds: 5
// look-alike: tests/gallery/nodes/append-primary.java

import tools.jackson.databind.node.StringNode;

/** Elements are stored as text and not turned back: who appended 7 finds "7". */
final class TransactionNode extends StoredListsNode {
    TransactionNode() {
        on(Txn.class, m -> execute(m.txn()));
    }

    @Override
    Op carryOut(Op op) {
        if (op.isRead()) {
            return super.carryOut(op);
        }
        super.carryOut(op.with(StringNode.valueOf(op.v().toString())));
        return op;
    }
}
