///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//MAIN BroadcastNode

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** 3c: FIFO broadcast: what comes before its turn waits in a buffer. */
final class BroadcastNode extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(JsonNode message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<JsonNode> messages) {}

    record Cast(int number, JsonNode message) implements Request<CastOk> {}

    record CastOk() {}

    private final Set<JsonNode> delivered = new LinkedHashSet<>();
    private final Map<String, Map<Integer, JsonNode>> buffers = new HashMap<>();
    private final Map<String, Integer> next = new HashMap<>();
    private int sent;

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(delivered));
        on(Broadcast.class, m -> {
            delivered.add(m.message());
            var cast = new Cast(sent++, m.message());
            for (var peer : peers()) go(() -> retry(() -> rpc(peer, cast)));
            return new BroadcastOk();
        });
        on(Cast.class, (m, from) -> {
            int due = next.getOrDefault(from, 0);
            var buffer = buffers.computeIfAbsent(from, f -> new HashMap<>());
            if (m.number() >= due) buffer.put(m.number(), m.message());
            if (buffer.containsKey(due)) {
                delivered.add(buffer.remove(due));
                next.put(from, due + 1);
            }
            return new CastOk();
        });
    }

    void main() {
        serve();
    }
}
