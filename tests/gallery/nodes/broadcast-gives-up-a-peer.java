///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/AcknowledgingNode.java
//MAIN BroadcastNode

import java.util.HashSet;
import java.util.Set;
import node.RpcError;
import tools.jackson.databind.JsonNode;

/** Who has not answered three times in a row counts as dead, and is told nothing of what comes later. */
final class BroadcastNode extends AcknowledgingNode {
    private final Set<String> dead = new HashSet<>();

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            for (var peer : peers()) if (!dead.contains(peer)) go(() -> tell(peer, m.message()));
            return new BroadcastOk();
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
}
