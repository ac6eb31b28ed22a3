///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Clears what is pending once all have acknowledged a batch, and with it what has come meanwhile. */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Gossip(List<JsonNode> messages) implements Request<GossipOk> {}

    record GossipOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final Set<JsonNode> pending = new LinkedHashSet<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            pending.add(m.message());
            return new BroadcastOk();
        });
        on(Gossip.class, m -> {
            seen.addAll(m.messages());
            return new GossipOk();
        });
        whenInitialised(() -> go(this::tellAll));
    }

    private void tellAll() {
        while (true) {
            sleep(Duration.ofMillis(300));
            if (pending.isEmpty()) continue;
            var batch = new Gossip(List.copyOf(pending));
            for (var peer : peers()) retry(() -> rpc(peer, batch)); // blamed
            pending.clear(); // blamed
        }
    }

    void main() {
        serve();
    }
}
