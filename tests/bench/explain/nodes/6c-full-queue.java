//SOURCES ../../../../shared/node/*.java
//MAIN Stage6c

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import node.Node;
import node.Parallel;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

final class Stage6c extends Node {
    record Txn(List<Op> txn) implements Request<TxnOk> {}

    record TxnOk(List<Op> txn) {}

    /** A read or a write. On the wire: {@code ["r", key, null]} or {@code ["w", key, value]}. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Op(String kind, JsonNode key, JsonNode value) {}

    record Write(JsonNode key, JsonNode value, long time, String origin) {
        boolean isNewerThan(Write other) {
            if (time != other.time) {
                return time > other.time;
            }
            return origin.compareTo(other.origin) > 0;
        }
    }

    record Replicate(List<Write> writes) implements Request<ReplicateOk> {}

    record ReplicateOk() {}

    private static final Duration FLUSH_INTERVAL = Duration.ofMillis(100);

    private final Map<JsonNode, Write> store = new HashMap<>();
    private final Queue<Write> outbox = new LinkedBlockingQueue<>(10_000);
    private long clock;

    Stage6c() {
        on(Txn.class, this::execute);
        on(Replicate.class, request -> {
            request.writes().forEach(this::install);
            return new ReplicateOk();
        });
        every(FLUSH_INTERVAL, this::flush);
    }

    private TxnOk execute(Txn request) {
        clock++;
        var results = new ArrayList<Op>();
        var finalWrites = new LinkedHashMap<JsonNode, Write>();
        for (var op : request.txn()) {
            if (op.kind().equals("r")) {
                results.add(new Op("r", op.key(), read(op.key())));
            } else {
                var write = new Write(op.key(), op.value(), clock, id());
                store.put(op.key(), write);
                finalWrites.put(op.key(), write);
                results.add(op);
            }
        }
        finalWrites.values().forEach(outbox::offer);
        return new TxnOk(results);
    }

    private JsonNode read(JsonNode key) {
        var write = store.get(key);
        return write == null ? NullNode.instance : write.value();
    }

    private void install(Write write) {
        clock = Math.max(clock, write.time());
        var current = store.get(write.key());
        if (current == null || write.isNewerThan(current)) {
            store.put(write.key(), write);
        }
    }

    private void flush() {
        if (!outbox.isEmpty()) {
            var message = new Replicate(List.copyOf(outbox));
            outbox.clear();
            Parallel.forEach(this, peers(), peer -> retry(() -> rpc(peer, message)));
        }
    }

    void main() {
        serve();
    }
}
