///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/messages/TxnMessages.java
//MAIN TransactionNode

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Each node tells the other what it writes, once. */
final class TransactionNode extends Node implements TxnMessages {
    record Apply(List<Op> writes) implements Request<ApplyOk> {}

    record ApplyOk() {}

    private final Map<JsonNode, JsonNode> store = new HashMap<>();

    TransactionNode() {
        on(Txn.class, m -> {
            var done = m.txn().stream().map(this::carryOut).toList();
            var writes = m.txn().stream().filter(op -> !op.isRead()).toList();
            for (var peer : peers()) go(() -> rpc(peer, new Apply(writes))); // blamed
            return new TxnOk(done);
        });
        on(Apply.class, m -> {
            m.writes().forEach(this::carryOut);
            return new ApplyOk();
        });
    }

    private Op carryOut(Op op) {
        if (op.isRead()) return op.with(store.getOrDefault(op.k(), NullNode.instance));
        store.put(op.k(), op.v());
        return op;
    }

    void main() {
        serve();
    }
}
