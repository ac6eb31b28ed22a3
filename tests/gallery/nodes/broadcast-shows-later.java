///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Node;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** Everybody is told at once, and shows once a second what it has been told until then. */
final class BroadcastNode extends Node implements BroadcastMessages {
    private static final Duration PERIOD = Duration.ofSeconds(1);

    record Deliver(JsonNode message) implements Notice {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final List<JsonNode> inbox = new ArrayList<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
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

    void main() {
        serve();
    }
}
