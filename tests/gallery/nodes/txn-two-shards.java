///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/TxnMessages.java
//MAIN TransactionNode

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Even keys are on one node and odd ones on the other. Each carries out its part of a transaction when it comes. */
final class TransactionNode extends Node implements TxnMessages {
    record Part(List<Op> txn) implements Request<TxnOk> {}

    private final Map<JsonNode, JsonNode> store = new HashMap<>();

    TransactionNode() {
        on(Txn.class, m -> {
            var txn = m.txn();
            for (var node : nodes()) txn = rpc(node, new Part(txn)).txn(); // blamed
            return new TxnOk(txn);
        });
        on(Part.class, m -> new TxnOk(m.txn().stream().map(this::carryOut).toList()));
    }

    private Op carryOut(Op op) {
        if (!nodes().get(op.k().asInt() % 2).equals(id())) return op;
        if (!op.isRead()) store.put(op.k(), op.v());
        return op.with(store.get(op.k()));
    }

    void main() {
        serve();
    }
}
