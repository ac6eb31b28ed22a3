///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** Every node takes the first node's neighbours for its own. */
final class BroadcastNode extends GalleryNode implements BroadcastMessages {
    record Deliver(JsonNode message) implements Notice {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private List<String> neighbours = List.of();

    BroadcastNode() {
        on(Topology.class, m -> {
            neighbours = m.topology().get(nodes().getFirst());
            return new TopologyOk();
        });
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            take(m.message());
            return new BroadcastOk();
        });
        on(Deliver.class, m -> {
            take(m.message());
        });
    }

    private void take(JsonNode message) {
        if (seen.add(message)) for (var neighbour : neighbours) send(neighbour, new Deliver(message)); // blamed
    }
}
