///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import node.Node;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** Who did not answer the last heartbeat is not told what comes, then or later. */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Beat() implements Request<BeatOk> {}

    record BeatOk() {}

    record Deliver(JsonNode message) implements Request<DeliverOk> {}

    record DeliverOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final Set<String> suspected = new HashSet<>();

    BroadcastNode() {
        whenInitialised(() -> peers().forEach(peer -> every(Duration.ofMillis(500), () -> beat(peer))));
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            for (var peer : peers())
                if (!suspected.contains(peer)) go(() -> retry(() -> rpc(peer, new Deliver(m.message()))));
            return new BroadcastOk();
        });
        on(Beat.class, m -> new BeatOk());
        on(Deliver.class, m -> {
            seen.add(m.message());
            return new DeliverOk();
        });
    }

    private void beat(String peer) {
        try {
            rpc(peer, new Beat());
            suspected.remove(peer);
        } catch (RpcError e) {
            suspected.add(peer); // blamed
        }
    }

    void main() {
        serve();
    }
}
