//SOURCES ../../../../shared/node/*.java
//MAIN Stage3c

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

final class Stage3c extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(JsonNode message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<JsonNode> messages) {}

    record Gossip(List<JsonNode> values) implements Request<GossipOk> {}

    record GossipOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();

    Stage3c() {
        on(Topology.class, request -> new TopologyOk());
        on(Read.class, request -> new ReadOk(seen));
        on(Broadcast.class, (request, client) -> {
            spread(request.message(), client);
            return new BroadcastOk();
        });
        on(Gossip.class, (gossip, sender) -> {
            gossip.values().forEach(value -> spread(value, sender));
            return new GossipOk();
        });
    }

    private void spread(JsonNode value, String source) {
        seen.add(value);
        for (var peer : peers()) {
            if (!peer.equals(source)) {
                go(() -> retry(() -> rpc(peer, new Gossip(List.of(value)))));
            }
        }
    }

    void main() {
        serve();
    }
}
