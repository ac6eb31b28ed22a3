///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/ListTxnNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --consistency-models serializable
// caught for: G-single-item
// caught for: lost-update
// caught for: internal
// caught for: internal-nil
// seeds: 20
// look-alike: tests/gallery/nodes/append-primary.java
//
// run: -w txn-list-append --node-count 3 --concurrency 3n --rate 100 --time-limit 5 --latency 20
// --latency-dist exponential --consistency-models causal-cerone
// caught for: fractured-read
// caught for: causality-violation
// seeds: 20
// look-alike: tests/gallery/nodes/append-primary.java

import java.util.ArrayList;
import java.util.List;

/**
 * Appends are done at the end and all at once, but each read at its own time: one may see the state before a transaction, and
 * the next the state after it.
 */
final class TransactionNode extends ListTxnNode {
    TransactionNode() {
        on(Txn.class, m -> {
            var done = new ArrayList<>(m.txn());
            done.replaceAll(op -> op.isRead() ? executeOnPrimary(List.of(op)).getFirst() : op);
            executeOnPrimary(m.txn().stream().filter(op -> !op.isRead()).toList());
            return new TxnOk(done);
        });
        on(Execute.class, m -> execute(m.txn()));
    }

    private List<Op> executeOnPrimary(List<Op> txn) {
        return txn.isEmpty()
                ? List.of()
                : rpc(nodes().getFirst(), new Execute(txn)).txn();
    }
}
