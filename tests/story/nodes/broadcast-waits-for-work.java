///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.Set;
import node.Loop;
import node.Node;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** A worker sends each value once. Then it waits for the next one, which looks like a pause before another attempt. */
final class BroadcastNode extends Node implements BroadcastMessages {
    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final Queue<Broadcast> queue = new ArrayDeque<>();
    private Loop.Await<Void> idle;

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            if (seen.add(m.message())) queue.add(m);
            if (idle != null) idle.complete(null);
            idle = null;
            return new BroadcastOk();
        });
        whenInitialised(() -> go(this::work));
    }

    private void work() {
        while (true) {
            while (queue.isEmpty()) (idle = promise()).get();
            try {
                rpc(peers().getFirst(), queue.remove());
            } catch (RpcError e) {
                log("dropped");
            }
        }
    }

    void main() {
        serve();
    }
}
