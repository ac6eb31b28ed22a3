///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

import kv.Kv;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** Has a copy of each register in lin-kv. Once that has not answered, all is refused. */
final class TransactionNode extends RegisterTxnNode {
    private final Kv<JsonNode> copies = new Kv<>(this, Kv.LIN, JsonNode.class);
    private boolean isCopied = true;

    TransactionNode() {
        on(Txn.class, m -> {
            if (!isCopied) throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "there is no copy"); // blamed
            return execute(m.txn());
        });
    }

    @Override
    Op carryOut(Op op) {
        if (op.isRead()) return op.with(store.get(op.k()));
        store.put(op.k(), op.v());
        try {
            copies.write(op.k().toString(), op.v());
        } catch (RpcError e) {
            isCopied = false;
            throw e;
        }
        return op;
    }
}
