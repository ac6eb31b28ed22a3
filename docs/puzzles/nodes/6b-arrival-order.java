//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ReplicaNode.java
//MAIN ArrivalOrderNode

import java.util.HashMap;
import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Keeps the write that arrived last, which need not be the same write on every replica. */
final class ArrivalOrderNode extends ReplicaNode {
    record Replicate(JsonNode key, JsonNode value) implements Request<ReplicateOk> {}

    record ReplicateOk() {}

    private final Map<JsonNode, JsonNode> store = new HashMap<>();

    ArrivalOrderNode() {
        on(Replicate.class, write -> {
            store.put(write.key(), write.value());
            return new ReplicateOk();
        });
    }

    @Override
    JsonNode read(JsonNode key) {
        return store.getOrDefault(key, NullNode.instance);
    }

    @Override
    void write(JsonNode key, JsonNode value) {
        store.put(key, value);
        for (var peer : peers()) {
            go(() -> retry(() -> rpc(peer, new Replicate(key, value))));
        }
    }

    void main() {
        serve();
    }
}
