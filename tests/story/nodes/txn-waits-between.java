///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/messages/TxnMessages.java
//MAIN TransactionNode

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import node.Node;
import tools.jackson.databind.JsonNode;

/** Waits a little after each step of a transaction. */
final class TransactionNode extends Node implements TxnMessages {
    private final Map<JsonNode, JsonNode> store = new HashMap<>();

    TransactionNode() {
        on(Txn.class, m -> new TxnOk(m.txn().stream().map(this::carryOut).toList()));
    }

    private Op carryOut(Op op) {
        if (op.isRead()) return op.with(store.get(op.k()));
        store.put(op.k(), op.v()); // blamed
        sleep(Duration.ofMillis(1)); // blamed
        return op;
    }

    void main() {
        serve();
    }
}
