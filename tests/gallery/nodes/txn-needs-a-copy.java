///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES messages/TxnMessages.java
//MAIN TransactionNode

import java.util.HashMap;
import java.util.Map;
import kv.Kv;
import node.Node;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** Has a copy of each register in lin-kv. Once that has not answered, all is refused. */
final class TransactionNode extends Node implements TxnMessages {
    private final Kv<JsonNode> copies = new Kv<>(this, Kv.LIN, JsonNode.class);
    private final Map<JsonNode, JsonNode> store = new HashMap<>();
    private boolean isCopied = true;

    TransactionNode() {
        on(Txn.class, m -> {
            if (!isCopied) throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "there is no copy"); // blamed
            return new TxnOk(m.txn().stream().map(this::carryOut).toList());
        });
    }

    private Op carryOut(Op op) {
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

    void main() {
        serve();
    }
}
