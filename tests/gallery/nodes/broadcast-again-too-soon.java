///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** What is not acknowledged is sent again, ten times a second; an acknowledgement takes two tenths to come. */
final class BroadcastNode extends SeenValuesNode {
    private static final Duration PERIOD = Duration.ofMillis(100);

    record Deliver(JsonNode message) implements Notice {}

    record Delivered(JsonNode message) implements Notice {}

    private final Map<String, Set<JsonNode>> outboxes = new HashMap<>();

    BroadcastNode() {
        whenInitialised(() -> peers().forEach(peer -> outboxes.put(peer, new LinkedHashSet<>())));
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
}
