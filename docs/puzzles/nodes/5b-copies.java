//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES LocalLogNode.java
//MAIN CopyingNode

import java.util.List;
import kv.Kv;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Takes each offset from lin-kv, and copies the message to its peers. A later copy can overtake an earlier one. */
class CopyingNode extends LocalLogNode {
    record Replicate(String key, long offset, JsonNode msg) implements Request<ReplicateOk> {}

    record ReplicateOk() {}

    private final Kv<Long> nextOffsets = new Kv<>(this, Kv.LIN, Long.class);

    CopyingNode() {
        on(Replicate.class, copy -> {
            store(copy.key(), copy.offset(), copy.msg());
            return new ReplicateOk();
        });
    }

    @Override
    SendOk append(Send request) {
        long offset = takeOffsetFromLinKv(request.key());
        store(request.key(), offset, request.msg());
        var copy = new Replicate(request.key(), offset, request.msg());
        for (var peer : peers()) {
            go(() -> retry(() -> rpc(peer, copy)));
        }
        return new SendOk(offset);
    }

    final long takeOffsetFromLinKv(String key) {
        while (true) {
            long offset = nextOffsets.read(key).orElse(0L);
            if (nextOffsets.casOrCreate(key, offset, offset + 1)) {
                return offset;
            }
        }
    }

    @Override
    List<Entry> page(String key, long offset) {
        return List.copyOf(logOf(key).tailMap(offset).values());
    }

    void main() {
        serve();
    }
}
