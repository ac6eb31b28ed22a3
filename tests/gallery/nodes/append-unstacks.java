///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/ListTxnNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 2 --concurrency 4n --rate 100 --time-limit 5
// caught for: reversed-appends
// seeds: 20
// look-alike: tests/gallery/nodes/append-primary.java

import java.util.ArrayDeque;
import node.Json;
import tools.jackson.databind.node.NullNode;

/**
 * Appends wait on a stack until their transaction is done, so that it could still be given up. What is on top of it was put
 * there last: of one transaction's appends the last one comes first.
 */
final class TransactionNode extends ListTxnNode {
    TransactionNode() {
        on(Txn.class, m -> rpc(nodes().getFirst(), new Execute(m.txn())));
        on(Execute.class, m -> {
            var appends = new ArrayDeque<Op>();
            var done = m.txn().stream().map(op -> carryOut(op, appends)).toList();
            for (var append : appends) listOf(append.k()).add(append.v());
            return new TxnOk(done);
        });
    }

    private Op carryOut(Op op, ArrayDeque<Op> appends) {
        if (!op.isRead()) {
            appends.push(op);
            return op;
        }
        var list = lists.containsKey(op.k()) ? lists.get(op.k()).deepCopy() : Json.MAPPER.createArrayNode();
        appends.descendingIterator().forEachRemaining(own -> {
            if (own.k().equals(op.k())) list.add(own.v());
        });
        return op.with(list.isEmpty() ? NullNode.instance : list);
    }
}
