///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Who sends a message is taken out of the neighbours, so that it does not go back, and stays out. */
final class BroadcastNode extends GalleryNode implements BroadcastMessages {
    record Deliver(JsonNode message) implements Request<DeliverOk> {}

    record DeliverOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private List<String> neighbours = List.of();

    BroadcastNode() {
        on(Topology.class, m -> {
            neighbours = new ArrayList<>(m.topology().get(id()));
            return new TopologyOk();
        });
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, (m, from) -> {
            take(m.message(), from);
            return new BroadcastOk();
        });
        on(Deliver.class, (m, from) -> {
            take(m.message(), from);
            return new DeliverOk();
        });
    }

    private void take(JsonNode message, String from) {
        if (!seen.add(message)) return;
        neighbours.remove(from); // blamed
        for (var neighbour : neighbours) go(() -> retry(() -> rpc(neighbour, new Deliver(message))));
    }
}
