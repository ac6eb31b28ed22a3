///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredListsNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --consistency-models serializable
// caught for: G0
// caught for: G1b
// caught for: G1c
// caught for: internal-nil
// seeds: 20
// look-alike: tests/gallery/nodes/append-primary.java
//
// run: -w txn-list-append --node-count 2 --concurrency 12 --rate 60 --time-limit 5 --max-txn-length 2 --latency 20
// --latency-dist exponential
// caught for: G1c-realtime
// caught for: G-nonadjacent-item-realtime
// seeds: 200
// look-alike: tests/gallery/nodes/append-primary.java
//
// run: -w txn-list-append --node-count 3 --concurrency 3n --rate 100 --time-limit 5 --latency 20
// --latency-dist exponential --consistency-models causal-cerone
// caught for: observed-transaction-vanishes
// told: T2 then read key
// caught for: fractured-read
// caught for: causality-violation
// seeds: 20
// look-alike: tests/gallery/nodes/append-primary.java

import tools.jackson.databind.node.NullNode;

/**
 * Each append is atomic, by compare-and-set, and each read is of one moment; the transaction is neither. Others read and write
 * between its steps.
 */
final class TransactionNode extends StoredListsNode {
    TransactionNode() {
        on(Txn.class, m -> execute(m.txn()));
    }

    @Override
    Op carryOut(Op op) {
        Op done = super.carryOut(op);
        return op.isRead() && done.v().isEmpty() ? op.with(NullNode.instance) : done;
    }
}
