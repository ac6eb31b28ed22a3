///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** A value is sent again until a majority has it. */
final class BroadcastNode extends SeenValuesNode {
    record Deliver(JsonNode message) implements Notice {}

    record Ack(JsonNode message) implements Notice {}

    private final Map<JsonNode, Set<String>> holders = new LinkedHashMap<>();

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            holders.put(m.message(), new HashSet<>(Set.of(id())));
            return new BroadcastOk();
        });
        on(Deliver.class, (m, from) -> {
            seen.add(m.message());
            send(from, new Ack(m.message()));
        });
        on(Ack.class, (m, from) -> {
            holders.get(m.message()).add(from);
        });
        every(
                Duration.ofMillis(300),
                () -> holders.forEach((message, have) -> {
                    if (have.size() > nodes().size() / 2) return; // blamed
                    for (var peer : peers()) if (!have.contains(peer)) send(peer, new Deliver(message)); // blamed
                }));
    }
}
