//JAVA 25+
//SOURCES ../../../shared/node/*.java
//MAIN SecondTryNode

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Node;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** Sends a value once more if the peer does not acknowledge it. A partition can outlast both attempts. */
final class SecondTryNode extends Node {
    record Broadcast(JsonNode message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<JsonNode> messages) {}

    record Gossip(List<JsonNode> values) implements Request<GossipOk> {}

    record GossipOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();

    SecondTryNode() {
        on(Read.class, request -> new ReadOk(seen));
        on(Broadcast.class, request -> {
            seen.add(request.message());
            for (var peer : peers()) {
                go(() -> deliver(peer, new Gossip(List.of(request.message()))));
            }
            return new BroadcastOk();
        });
        on(Gossip.class, gossip -> {
            seen.addAll(gossip.values());
            return new GossipOk();
        });
    }

    private void deliver(String peer, Gossip gossip) {
        try {
            rpc(peer, gossip);
        } catch (RpcError _) {
            rpc(peer, gossip);
        }
    }

    void main() {
        serve();
    }
}
