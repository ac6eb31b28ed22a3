///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** 3c: Gossip: twice a second each peer is sent the latest values, which keeps messages small. */
final class BroadcastNode extends SeenValuesNode {
    record Gossip(List<JsonNode> latest) implements Notice {}

    private final Deque<JsonNode> latest = new ArrayDeque<>();

    BroadcastNode() {
        on(Broadcast.class, m -> {
            take(m.message());
            return new BroadcastOk();
        });
        on(Gossip.class, m -> {
            m.latest().forEach(this::take);
        });
        every(Duration.ofMillis(500), () -> {
            for (var peer : peers()) send(peer, new Gossip(List.copyOf(latest)));
        });
    }

    private void take(JsonNode message) {
        if (!seen.add(message)) return;
        latest.add(message);
        if (latest.size() > 10) latest.remove();
    }
}
