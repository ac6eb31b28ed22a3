///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/messages/TxnMessages.java
//MAIN TransactionNode

import java.util.HashMap;
import java.util.Map;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Writes are numbered and the greater number wins, but each node counts only its own. */
final class TransactionNode extends Node implements TxnMessages {
    record Write(JsonNode k, JsonNode v, long number, String node) {
        boolean isLaterThan(Write other) {
            return other == null || number > other.number || number == other.number && node.compareTo(other.node) > 0;
        }
    }

    record Tell(Write write) implements Request<TellOk> {}

    record TellOk() {}

    private final Map<JsonNode, Write> store = new HashMap<>();
    private long number;

    TransactionNode() {
        on(Txn.class, m -> new TxnOk(m.txn().stream().map(this::carryOut).toList()));
        on(Tell.class, m -> {
            if (m.write().isLaterThan(store.get(m.write().k())))
                store.put(m.write().k(), m.write());
            return new TellOk();
        });
    }

    private Op carryOut(Op op) {
        if (op.isRead())
            return op.with(store.containsKey(op.k()) ? store.get(op.k()).v() : null);
        var write = new Write(op.k(), op.v(), ++number, id());
        store.put(op.k(), write); // blamed
        for (var peer : peers()) go(() -> retry(() -> rpc(peer, new Tell(write))));
        return op;
    }

    void main() {
        serve();
    }
}
