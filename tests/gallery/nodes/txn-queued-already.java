///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/TxnMessages.java
//MAIN TransactionNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * Transactions run on the node that was asked. For each other node there is a queue of what it has to be told, in which
 * a register stands once, so that no cut can make it longer than the store.
 */
final class TransactionNode extends Node implements TxnMessages {
    record Write(JsonNode k, JsonNode v, long time, String node) {}

    record Merge(List<Write> writes) implements Request<MergeOk> {}

    record MergeOk() {}

    private final Map<JsonNode, Write> store = new HashMap<>();
    private final Map<String, Map<JsonNode, Write>> queues = new TreeMap<>(); // by peer
    private long clock;

    TransactionNode() {
        whenInitialised(() -> peers().forEach(peer -> {
            queues.put(peer, new LinkedHashMap<>());
            every(Duration.ofMillis(100), () -> tell(peer, queues.get(peer)));
        }));
        on(Txn.class, m -> {
            long time = ++clock;
            var written = new LinkedHashMap<JsonNode, Write>();
            var done = new ArrayList<Op>();
            for (var op : m.txn()) {
                if (op.f().equals("w")) written.put(op.k(), new Write(op.k(), op.v(), time, id()));
                var write = written.getOrDefault(op.k(), store.get(op.k()));
                done.add(op.f().equals("w") ? op : new Op("r", op.k(), write == null ? NullNode.instance : write.v()));
            }
            store.putAll(written);
            queues.values().forEach(queue -> written.forEach(queue::putIfAbsent));
            return new TxnOk(done);
        });
        on(Merge.class, m -> {
            m.writes().forEach(this::merge);
            return new MergeOk();
        });
    }

    private void tell(String peer, Map<JsonNode, Write> queue) {
        if (queue.isEmpty()) return;
        var writes = List.copyOf(queue.values());
        retry(() -> rpc(peer, new Merge(writes)));
        writes.forEach(write -> queue.remove(write.k(), write));
    }

    private void merge(Write write) {
        clock = Math.max(clock, write.time());
        var old = store.get(write.k());
        if (old == null || write.time() > old.time()) store.put(write.k(), write);
        else if (write.time() == old.time() && write.node().compareTo(old.node()) > 0) store.put(write.k(), write);
    }

    void main() {
        serve();
    }
}
