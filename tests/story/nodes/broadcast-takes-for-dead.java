///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Node;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** Who once does not answer in time gets no more gossip. That happens whether clients have written something or not. */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Gossip(List<JsonNode> messages) implements Request<GossipOk> {}

    record GossipOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final Set<String> dead = new LinkedHashSet<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            return new BroadcastOk();
        });
        on(Gossip.class, m -> {
            seen.addAll(m.messages());
            return new GossipOk();
        });
        every(Duration.ofMillis(300), () -> {
            for (var peer : peers()) if (!dead.contains(peer)) go(() -> tell(peer));
        });
    }

    private void tell(String peer) {
        try {
            rpc(peer, new Gossip(List.copyOf(seen)));
        } catch (RpcError e) {
            dead.add(peer); // blamed
        }
    }

    void main() {
        serve();
    }
}
