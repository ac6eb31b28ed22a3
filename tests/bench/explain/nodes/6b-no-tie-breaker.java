//SOURCES ../../../../shared/node/*.java
//MAIN Stage6b

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Two nodes can make equal stamps, and then each keeps its own write. */
final class Stage6b extends Node {
    record Txn(List<Op> txn) implements Request<TxnOk> {}

    record TxnOk(List<Op> txn) {}

    /** A read or a write. On the wire: {@code ["r", key, null]} or {@code ["w", key, value]}. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Op(String kind, JsonNode key, JsonNode value) {}

    /** A hybrid logical clock's reading. */
    record Stamp(long millis, int count) {
        boolean isAfter(Stamp other) {
            return millis != other.millis ? millis > other.millis : count > other.count;
        }
    }

    record Write(JsonNode key, JsonNode value) {}

    record Replicate(Stamp stamp, List<Write> writes) implements Request<ReplicateOk> {}

    record ReplicateOk() {}

    private final Map<JsonNode, JsonNode> store = new HashMap<>();
    private final Map<JsonNode, Stamp> stamps = new HashMap<>();
    private Stamp clock = new Stamp(0, 0);

    Stage6b() {
        on(Txn.class, this::execute);
        on(Replicate.class, this::install);
    }

    private TxnOk execute(Txn request) {
        var results = new ArrayList<Op>();
        var writes = new LinkedHashMap<JsonNode, Write>();
        for (var op : request.txn()) {
            if (op.kind().equals("r")) {
                results.add(new Op("r", op.key(), store.getOrDefault(op.key(), NullNode.instance)));
            } else {
                store.put(op.key(), op.value());
                writes.put(op.key(), new Write(op.key(), op.value()));
                results.add(op);
            }
        }
        if (!writes.isEmpty()) {
            var update = new Replicate(tick(), List.copyOf(writes.values()));
            install(update);
            peers().forEach(peer -> go(() -> retry(() -> rpc(peer, update))));
        }
        return new TxnOk(results);
    }

    private Stamp tick() {
        long millis = now().toEpochMilli();
        return millis > clock.millis() ? new Stamp(millis, 0) : new Stamp(clock.millis(), clock.count() + 1);
    }

    private ReplicateOk install(Replicate update) {
        if (update.stamp().isAfter(clock)) {
            clock = update.stamp();
        }
        for (var write : update.writes()) {
            var current = stamps.get(write.key());
            if (current == null || update.stamp().isAfter(current)) {
                stamps.put(write.key(), update.stamp());
                store.put(write.key(), write.value());
            }
        }
        return new ReplicateOk();
    }

    void main() {
        serve();
    }
}
