///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/AcknowledgingNode.java
//MAIN BroadcastNode

import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** A peer that has not answered yet is told nothing else, now or later. */
final class BroadcastNode extends AcknowledgingNode {
    private final Set<String> busy = new HashSet<>();

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            for (var peer : peers()) if (busy.add(peer)) go(() -> tell(peer, m.message()));
            return new BroadcastOk();
        });
    }

    private void tell(String peer, JsonNode message) {
        retry(() -> rpc(peer, new Deliver(message)));
        busy.remove(peer);
    }
}
