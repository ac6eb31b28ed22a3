///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

import java.util.List;
import node.Request;

/** Even keys are on one node and odd ones on the other. Each carries out its part of a transaction when it comes. */
final class TransactionNode extends RegisterTxnNode {
    record Part(List<Op> txn) implements Request<TxnOk> {}

    TransactionNode() {
        on(Txn.class, m -> {
            var txn = m.txn();
            for (var node : nodes()) txn = rpc(node, new Part(txn)).txn(); // blamed
            return new TxnOk(txn);
        });
        on(Part.class, m -> execute(m.txn()));
    }

    @Override
    Op carryOut(Op op) {
        if (!nodes().get(op.k().asInt() % 2).equals(id())) return op;
        if (!op.isRead()) store.put(op.k(), op.v());
        return op.with(store.get(op.k()));
    }
}
