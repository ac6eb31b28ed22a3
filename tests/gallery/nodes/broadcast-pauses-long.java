///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import node.Node;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** It sends until it is acknowledged, but the second attempt would come after the end of the run. */
final class BroadcastNode extends Node implements BroadcastMessages {
    private final Set<JsonNode> seen = new LinkedHashSet<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            if (seen.add(m.message())) peers().forEach(peer -> go(() -> deliver(peer, m)));
            return new BroadcastOk();
        });
    }

    private void deliver(String peer, Broadcast broadcast) {
        try {
            rpc(peer, broadcast);
        } catch (RpcError e) {
            sleep(Duration.ofSeconds(15));
            deliver(peer, broadcast);
        }
    }

    void main() {
        serve();
    }
}
