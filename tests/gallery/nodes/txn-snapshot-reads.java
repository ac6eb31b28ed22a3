///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

import java.util.Map;

/** Reads see what was there before the transaction, and not what it has written itself. */
final class TransactionNode extends RegisterTxnNode {
    TransactionNode() {
        on(Txn.class, m -> {
            var before = Map.copyOf(store);
            for (var op : m.txn()) if (!op.isRead()) store.put(op.k(), op.v());
            return new TxnOk(m.txn().stream() // blamed
                    .map(op -> op.isRead() ? op.with(before.get(op.k())) : op)
                    .toList());
        });
    }
}
