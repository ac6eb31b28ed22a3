///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

// run: 6a --time-limit 5 --rate 200
// caught for: phantom
// told: read \[r \d+ 0\], which no transaction wrote
// seeds: 5
// look-alike: challenges/6a.java

import tools.jackson.databind.node.LongNode;

/** A key that nobody has written reads as 0, as in many languages' maps, and not as null. Nobody has written 0 there. */
final class TransactionNode extends RegisterTxnNode {
    TransactionNode() {
        on(Txn.class, m -> execute(m.txn()));
    }

    @Override
    Op carryOut(Op op) {
        if (op.isRead()) return op.with(store.getOrDefault(op.k(), LongNode.valueOf(0)));
        store.put(op.k(), op.v());
        return op;
    }
}
