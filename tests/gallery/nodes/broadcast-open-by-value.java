///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** What is to be sent again stands under its value, and there is room for one peer. */
final class BroadcastNode extends SeenValuesNode {
    record Deliver(JsonNode message) implements Notice {}

    record Ack(JsonNode message) implements Notice {}

    private final Map<JsonNode, String> open = new LinkedHashMap<>();

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            for (var peer : peers()) {
                open.put(m.message(), peer); // blamed
                send(peer, new Deliver(m.message())); // blamed
            }
            return new BroadcastOk();
        });
        on(Deliver.class, (m, from) -> {
            seen.add(m.message());
            send(from, new Ack(m.message()));
        });
        on(Ack.class, (m, from) -> {
            open.remove(m.message(), from);
        });
        every(Duration.ofSeconds(1), () -> open.forEach((message, peer) -> send(peer, new Deliver(message))));
    }
}
