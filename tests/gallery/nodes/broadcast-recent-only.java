///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Node;
import node.Notice;
import node.Request;
import tools.jackson.databind.JsonNode;

/** 3c: Gossip: twice a second each peer is sent the latest values, which keeps messages small. */
final class BroadcastNode extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(JsonNode message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<JsonNode> messages) {}

    record Gossip(List<JsonNode> latest) implements Notice {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final Deque<JsonNode> latest = new ArrayDeque<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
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

    void main() {
        serve();
    }
}
