///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/kv/*.java
//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/messages/TxnMessages.java
//MAIN TransactionNode

import java.util.Map;
import java.util.TreeMap;
import kv.Kv;
import node.Node;
import node.RpcError;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Installs a transaction in one step of a store, and takes no answer for a sign that it did not happen. */
final class TransactionNode extends Node implements TxnMessages {
    private static final String ROOT = "root";

    private final Kv<Map<String, JsonNode>> kv = new Kv<>(this, Kv.LIN, new TypeReference<Map<String, JsonNode>>() {});

    TransactionNode() {
        on(Txn.class, m -> {
            var before = kv.read(ROOT).orElse(Map.of());
            var after = new TreeMap<>(before);
            var done = m.txn().stream().map(op -> carryOut(op, after)).toList();
            install(before, after);
            return new TxnOk(done);
        });
    }

    private static Op carryOut(Op op, Map<String, JsonNode> values) {
        if (op.isRead()) return op.with(values.get(op.k().asString()));
        values.put(op.k().asString(), op.v());
        return op;
    }

    private void install(Map<String, JsonNode> before, Map<String, JsonNode> after) {
        boolean isInstalled;
        try {
            isInstalled = kv.casOrCreate(ROOT, before, after); // blamed
        } catch (RpcError e) {
            isInstalled = false;
        }
        if (!isInstalled) throw new RpcError(RpcError.TXN_CONFLICT, "another transaction was quicker");
    }

    void main() {
        serve();
    }
}
