///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

import java.util.HashSet;
import java.util.Set;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Carries a write out at once and offers it to the others afterwards: of two that meet each gives way to the other. */
final class TransactionNode extends RegisterTxnNode {
    record Offer(JsonNode key, JsonNode value) implements Request<OfferOk> {}

    record OfferOk(boolean taken) {}

    private final Set<JsonNode> offered = new HashSet<>();

    TransactionNode() {
        on(Txn.class, m -> execute(m.txn()));
        on(Offer.class, m -> {
            if (offered.contains(m.key())) return new OfferOk(false); // blamed
            store.put(m.key(), m.value());
            return new OfferOk(true);
        });
    }

    @Override
    Op carryOut(Op op) {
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
}
