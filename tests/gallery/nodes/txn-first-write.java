///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/TxnMessages.java
//MAIN TransactionNode

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import node.Node;
import tools.jackson.databind.JsonNode;

/** Of two writes to one key in a transaction the first one stays. */
final class TransactionNode extends Node implements TxnMessages {
    private final Map<JsonNode, JsonNode> store = new HashMap<>();

    TransactionNode() {
        on(Txn.class, m -> {
            var writes = new HashMap<JsonNode, JsonNode>();
            var done = new ArrayList<Op>();
            for (var op : m.txn()) {
                if (!op.isRead()) writes.putIfAbsent(op.k(), op.v());
                done.add(op.isRead() ? op.with(writes.getOrDefault(op.k(), store.get(op.k()))) : op);
            }
            store.putAll(writes); // blamed
            return new TxnOk(done);
        });
    }

    void main() {
        serve();
    }
}
