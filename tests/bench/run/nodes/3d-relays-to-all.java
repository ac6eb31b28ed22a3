//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../gallery/nodes/messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Every node relays every new value to every peer. That is correct, but 25 nodes send 1,152 messages per value. */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Gossip(List<JsonNode> values) implements Request<GossipOk> {}

    record GossipOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();

    BroadcastNode() {
        on(Topology.class, request -> new TopologyOk());
        on(Read.class, request -> new ReadOk(seen));
        on(Broadcast.class, (request, client) -> {
            accept(request.message(), client);
            return new BroadcastOk();
        });
        on(Gossip.class, (gossip, sender) -> {
            gossip.values().forEach(value -> accept(value, sender));
            return new GossipOk();
        });
    }

    private void accept(JsonNode value, String source) {
        boolean isNew = seen.add(value);
        if (!isNew) {
            return;
        }
        for (String peer : peers()) {
            if (!peer.equals(source)) {
                go(() -> retry(() -> rpc(peer, new Gossip(List.of(value)))));
            }
        }
    }

    void main() {
        serve();
    }
}
