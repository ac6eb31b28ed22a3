///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import node.Node;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** What is not acknowledged is sent again, ten times a second; an acknowledgement takes two tenths to come. */
final class BroadcastNode extends Node implements BroadcastMessages {
    private static final Duration PERIOD = Duration.ofMillis(100);

    record Deliver(JsonNode message) implements Notice {}

    record Delivered(JsonNode message) implements Notice {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final Map<String, Set<JsonNode>> outboxes = new HashMap<>();

    BroadcastNode() {
        whenInitialised(() -> peers().forEach(peer -> outboxes.put(peer, new LinkedHashSet<>())));
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            if (seen.add(m.message())) outboxes.values().forEach(outbox -> outbox.add(m.message()));
            return new BroadcastOk();
        });
        on(Deliver.class, (m, from) -> {
            seen.add(m.message());
            send(from, new Delivered(m.message()));
        });
        on(Delivered.class, (m, from) -> {
            outboxes.get(from).remove(m.message());
        });
        every(
                PERIOD,
                () -> outboxes.forEach((peer, outbox) -> outbox.forEach(message -> send(peer, new Deliver(message)))));
    }

    void main() {
        serve();
    }
}
