//SOURCES ../../../../shared/node/*.java
//MAIN Stage6b

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Of two writes with the same timestamp, each node keeps the one that arrived last. */
final class Stage6b extends Node {
    record Txn(List<Op> txn) implements Request<TxnOk> {}

    record TxnOk(List<Op> txn) {}

    /** A read or a write. On the wire: {@code ["r", key, null]} or {@code ["w", key, value]}. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Op(String kind, JsonNode key, JsonNode value) {}

    record Replicate(List<Op> ops, long time) implements Request<ReplicateOk> {}

    record ReplicateOk() {}

    private final Map<JsonNode, JsonNode> store = new HashMap<>();

    private final Map<JsonNode, Long> times = new HashMap<>();

    Stage6b() {
        on(Txn.class, this::execute);
        on(Replicate.class, request -> {
            for (Op op : request.ops()) {
                if (op.kind().equals("w") && request.time() >= times.getOrDefault(op.key(), 0L)) {
                    store.put(op.key(), op.value());
                    times.put(op.key(), request.time());
                }
            }
            return new ReplicateOk();
        });
    }

    private TxnOk execute(Txn request) {
        long time = System.currentTimeMillis();
        var results = new ArrayList<Op>();
        for (var op : request.txn()) {
            if (op.kind().equals("r")) {
                results.add(new Op("r", op.key(), store.getOrDefault(op.key(), NullNode.instance)));
            } else {
                store.put(op.key(), op.value());
                times.put(op.key(), time);
                results.add(op);
            }
        }
        for (String peer : peers()) {
            go(() -> retry(() -> rpc(peer, new Replicate(request.txn(), time))));
        }
        return new TxnOk(results);
    }

    void main() {
        serve();
    }
}
