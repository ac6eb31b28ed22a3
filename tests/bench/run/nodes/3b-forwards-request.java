//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../gallery/nodes/messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.util.LinkedHashSet;
import java.util.Set;
import node.Node;
import tools.jackson.databind.JsonNode;

/** Forwards each request without checking {@code seen}, so two nodes pass it back and forth for ever. */
final class BroadcastNode extends Node implements BroadcastMessages {
    private final Set<JsonNode> seen = new LinkedHashSet<>();

    BroadcastNode() {
        on(Topology.class, request -> new TopologyOk());
        on(Read.class, request -> new ReadOk(seen));
        on(Broadcast.class, request -> {
            seen.add(request.message());
            for (String peer : peers()) {
                rpc(peer, request);
            }
            return new BroadcastOk();
        });
    }

    void main() {
        serve();
    }
}
