///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseTxnNode.java
//MAIN TransactionNode

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Once a node has acknowledged what it was owed, all that it is owed is forgotten, also what came in between. */
final class TransactionNode extends BaseTxnNode {
    record Write(JsonNode k, JsonNode v, long time) {}

    record Merge(List<Write> writes) implements Request<MergeOk> {}

    record MergeOk() {}

    private final Map<JsonNode, Write> store = new HashMap<>();
    private final Map<String, Map<JsonNode, Write>> owed = new HashMap<>();
    private long clock;

    TransactionNode() {
        whenInitialised(() -> peers().forEach(peer -> {
            owed.put(peer, new HashMap<>());
            every(Duration.ofMillis(100), () -> pay(peer, owed.get(peer)));
        }));
        on(Txn.class, m -> execute(m.txn()));
        on(Merge.class, m -> {
            for (var write : m.writes()) {
                clock = Math.max(clock, write.time());
                store.merge(write.k(), write, (old, other) -> other.time() > old.time() ? other : old);
            }
            return new MergeOk();
        });
    }

    @Override
    Op carryOut(Op op) {
        if (op.isRead())
            return op.with(store.containsKey(op.k()) ? store.get(op.k()).v() : null);
        clock = (clock / nodes().size() + 1) * nodes().size() + nodes().indexOf(id());
        var write = new Write(op.k(), op.v(), clock);
        store.put(op.k(), write);
        owed.values().forEach(debt -> debt.put(op.k(), write));
        return op;
    }

    private void pay(String peer, Map<JsonNode, Write> debt) {
        if (debt.isEmpty()) return;
        rpc(peer, new Merge(List.copyOf(debt.values())));
        debt.clear(); // blamed
    }
}
