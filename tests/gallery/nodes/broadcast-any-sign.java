///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** Values go round in a ring, one at a time. Who hears a value passes it on, and takes it for a sign that its own came too. */
final class BroadcastNode extends SeenValuesNode {
    record Pass(JsonNode message) implements Notice {}

    private final Deque<JsonNode> queue = new ArrayDeque<>();

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            queue.add(m.message());
            return new BroadcastOk();
        });
        on(Pass.class, m -> {
            if (!seen.add(m.message())) return;
            queue.add(m.message());
            queue.remove();
        });
        every(Duration.ofMillis(200), () -> {
            var next = nodes().get((nodes().indexOf(id()) + 1) % nodes().size());
            if (!queue.isEmpty()) send(next, new Pass(queue.peek()));
        });
    }
}
