///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** Messages are numbered, and who acknowledges one is taken to have all before it too. */
final class BroadcastNode extends SeenValuesNode {
    record Deliver(int number, JsonNode message) implements Notice {}

    record Ack(int number) implements Notice {}

    private final Map<String, TreeMap<Integer, JsonNode>> windows = new HashMap<>();

    BroadcastNode() {
        whenInitialised(() -> peers().forEach(peer -> windows.put(peer, new TreeMap<>())));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            int number = seen.size();
            windows.forEach((peer, window) -> {
                window.put(number, m.message());
                send(peer, new Deliver(number, m.message()));
            });
            return new BroadcastOk();
        });
        on(Deliver.class, (m, from) -> {
            seen.add(m.message());
            send(from, new Ack(m.number()));
        });
        on(Ack.class, (m, from) -> {
            windows.get(from).headMap(m.number(), true).clear(); // blamed
        });
        every(
                Duration.ofSeconds(2),
                () -> windows.forEach((peer, window) ->
                        window.forEach((number, message) -> send(peer, new Deliver(number, message)))));
    }
}
