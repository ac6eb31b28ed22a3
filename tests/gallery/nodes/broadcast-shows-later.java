///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** Everybody is told at once, and shows once a second what it has been told until then. */
final class BroadcastNode extends SeenValuesNode {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    record Deliver(JsonNode message) implements Notice {}

    private final List<JsonNode> inbox = new ArrayList<>();

    BroadcastNode() {
        on(Broadcast.class, m -> {
            inbox.add(m.message());
            for (var peer : peers()) send(peer, new Deliver(m.message()));
            return new BroadcastOk();
        });
        on(Deliver.class, m -> {
            inbox.add(m.message());
        });
        every(PERIOD, () -> {
            seen.addAll(inbox);
            inbox.clear();
        });
    }
}
