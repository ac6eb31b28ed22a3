///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/TxnMessages.java
//MAIN TransactionNode

// run: 6c --time-limit 5 --rate 200
// warned of: nonmonotonic-read
// seeds: 5

import java.util.HashMap;
import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Of a hundred transactions one is kept, and told to the other node until it has it. So both agree, on hardly anything. */
final class TransactionNode extends GalleryNode implements TxnMessages {
    record Merge(JsonNode k, JsonNode v, long time) implements Request<MergeOk> {}

    record MergeOk() {}

    private final Map<JsonNode, Merge> store = new HashMap<>();
    private long clock;
    private int count;

    TransactionNode() {
        on(Txn.class, m -> {
            var writes = new HashMap<JsonNode, JsonNode>();
            var done = m.txn().stream().map(op -> carryOut(op, writes)).toList();
            if (count++ % 100 == 0) commit(writes);
            return new TxnOk(done);
        });
        on(Merge.class, m -> {
            clock = Math.max(clock, m.time() / nodes().size());
            install(m);
            return new MergeOk();
        });
    }

    private Op carryOut(Op op, Map<JsonNode, JsonNode> writes) {
        var stored = store.containsKey(op.k()) ? store.get(op.k()).v() : NullNode.instance;
        if (op.isRead()) return op.with(writes.getOrDefault(op.k(), stored));
        writes.put(op.k(), op.v());
        return op;
    }

    private void commit(Map<JsonNode, JsonNode> writes) {
        long time = ++clock * nodes().size() + nodes().indexOf(id());
        writes.forEach((k, v) -> {
            var write = new Merge(k, v, time);
            install(write);
            for (var peer : peers()) go(() -> retry(() -> rpc(peer, write)));
        });
    }

    private void install(Merge write) {
        store.merge(write.k(), write, (old, now) -> now.time() > old.time() ? now : old);
    }
}
