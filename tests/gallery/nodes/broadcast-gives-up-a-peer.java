///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import node.Node;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** Who has not answered three times in a row counts as dead, and is told nothing of what comes later. */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Deliver(JsonNode message) implements Request<DeliverOk> {}

    record DeliverOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final Set<String> dead = new HashSet<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            for (var peer : peers()) if (!dead.contains(peer)) go(() -> tell(peer, m.message()));
            return new BroadcastOk();
        });
        on(Deliver.class, m -> {
            seen.add(m.message());
            return new DeliverOk();
        });
    }

    private void tell(String peer, JsonNode message) {
        for (int attempt = 1; ; attempt++)
            try {
                rpc(peer, new Deliver(message));
                return;
            } catch (RpcError e) {
                if (attempt == 3) dead.add(peer); // blamed
            }
    }

    void main() {
        serve();
    }
}
