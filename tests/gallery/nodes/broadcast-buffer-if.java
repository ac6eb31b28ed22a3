///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.util.HashMap;
import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;

/** 3c: FIFO broadcast: what comes before its turn waits in a buffer. */
final class BroadcastNode extends SeenValuesNode {
    record Cast(int number, JsonNode message) implements Request<CastOk> {}

    record CastOk() {}

    private final Map<String, Map<Integer, JsonNode>> buffers = new HashMap<>();
    private final Map<String, Integer> next = new HashMap<>();
    private int sent;

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            var cast = new Cast(sent++, m.message());
            for (var peer : peers()) go(() -> retry(() -> rpc(peer, cast)));
            return new BroadcastOk();
        });
        on(Cast.class, (m, from) -> {
            int due = next.getOrDefault(from, 0);
            var buffer = buffers.computeIfAbsent(from, f -> new HashMap<>());
            if (m.number() >= due) buffer.put(m.number(), m.message());
            if (buffer.containsKey(due)) {
                seen.add(buffer.remove(due));
                next.put(from, due + 1);
            }
            return new CastOk();
        });
    }
}
