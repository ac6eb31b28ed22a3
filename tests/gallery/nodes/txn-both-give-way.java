///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/TxnMessages.java
//MAIN TransactionNode

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Carries a write out at once and offers it to the others afterwards: of two that meet each gives way to the other. */
final class TransactionNode extends Node implements TxnMessages {
    record Offer(JsonNode key, JsonNode value) implements Request<OfferOk> {}

    record OfferOk(boolean taken) {}

    private final Map<JsonNode, JsonNode> store = new HashMap<>();
    private final Set<JsonNode> offered = new HashSet<>();

    TransactionNode() {
        on(Txn.class, m -> new TxnOk(m.txn().stream().map(this::carryOut).toList()));
        on(Offer.class, m -> {
            if (offered.contains(m.key())) return new OfferOk(false); // blamed
            store.put(m.key(), m.value());
            return new OfferOk(true);
        });
    }

    private Op carryOut(Op op) {
        if (op.isRead()) return op.with(store.get(op.k()));
        var before = store.put(op.k(), op.v());
        offered.add(op.k());
        for (var peer : peers()) go(() -> offer(peer, op, before));
        return op;
    }

    private void offer(String peer, Op op, JsonNode before) {
        boolean isTaken = rpc(peer, new Offer(op.k(), op.v())).taken();
        offered.remove(op.k());
        if (isTaken) return;
        if (before == null) store.remove(op.k());
        else store.put(op.k(), before);
    }

    void main() {
        serve();
    }
}
