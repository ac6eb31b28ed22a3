///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/ListTxnNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --consistency-models read-committed
// caught for: incompatible-order
// warned of: diverged
// seeds: 20
// look-alike: tests/gallery/nodes/append-primary.java

import java.util.List;
import node.Notice;

/** Appends are passed on, and everybody appends what comes as it comes. All have the same elements, in different orders. */
final class TransactionNode extends ListTxnNode {
    record Apply(List<Op> appends) implements Notice {}

    TransactionNode() {
        on(Txn.class, m -> {
            for (var peer : peers())
                send(peer, new Apply(m.txn().stream().filter(op -> !op.isRead()).toList()));
            return execute(m.txn());
        });
        on(Apply.class, m -> m.appends().forEach(this::carryOut));
    }
}
