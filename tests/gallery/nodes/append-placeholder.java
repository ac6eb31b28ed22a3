///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/ListTxnNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --consistency-models read-committed
// caught for: phantom
// seeds: 5
// look-alike: tests/gallery/nodes/append-primary.java

import node.Json;

/** Lists begin with a 0, so that they are never empty and count from one. The bookkeeping shows. */
final class TransactionNode extends ListTxnNode {
    TransactionNode() {
        executeOnLeader();
    }

    @Override
    Op carryOut(Op op) {
        var list = lists.computeIfAbsent(
                op.k(), key -> Json.MAPPER.createArrayNode().add(0));
        if (op.isRead()) return op.with(list.deepCopy());
        list.add(op.v());
        return op;
    }
}
