//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ReplicaNode.java
//MAIN TimestampNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Keeps the write with the highest Lamport time. If two writes have the same time, each replica keeps its own. */
final class TimestampNode extends ReplicaNode {
    record Write(JsonNode key, JsonNode value, long time) {}

    record Replicate(List<Write> writes) implements Request<ReplicateOk> {}

    record ReplicateOk() {}

    private static final Duration BATCH_INTERVAL = Duration.ofMillis(100);

    private final Map<JsonNode, Write> store = new HashMap<>();
    private final List<Write> outbox = new ArrayList<>();
    private long clock;

    TimestampNode() {
        on(Replicate.class, request -> {
            request.writes().forEach(this::install);
            return new ReplicateOk();
        });
        every(BATCH_INTERVAL, this::flush);
    }

    @Override
    JsonNode read(JsonNode key) {
        var write = store.get(key);
        return write == null ? NullNode.instance : write.value();
    }

    @Override
    void write(JsonNode key, JsonNode value) {
        clock++;
        var write = new Write(key, value, clock);
        install(write);
        outbox.add(write);
    }

    private void install(Write write) {
        clock = Math.max(clock, write.time());
        var current = store.get(write.key());
        if (current == null || write.time() > current.time()) {
            store.put(write.key(), write);
        }
    }

    private void flush() {
        if (outbox.isEmpty()) {
            return;
        }
        var batch = new Replicate(List.copyOf(outbox));
        outbox.clear();
        for (var peer : peers()) {
            go(() -> retry(() -> rpc(peer, batch)));
        }
    }

    void main() {
        serve();
    }
}
