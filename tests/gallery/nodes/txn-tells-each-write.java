///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/TxnMessages.java
//MAIN TransactionNode

import java.util.HashMap;
import java.util.Map;
import node.Node;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** Each write of a transaction is told by itself, and the last to arrive stays. */
final class TransactionNode extends Node implements TxnMessages {
    record Put(JsonNode k, JsonNode v) implements Notice {}

    private final Map<JsonNode, JsonNode> store = new HashMap<>();

    TransactionNode() {
        on(Txn.class, m -> new TxnOk(m.txn().stream().map(this::carryOut).toList()));
        on(Put.class, m -> {
            store.put(m.k(), m.v()); // blamed
        });
    }

    private Op carryOut(Op op) {
        if (op.isRead()) return op.with(store.get(op.k()));
        store.put(op.k(), op.v());
        for (var peer : peers()) send(peer, new Put(op.k(), op.v()));
        return op;
    }

    void main() {
        serve();
    }
}
