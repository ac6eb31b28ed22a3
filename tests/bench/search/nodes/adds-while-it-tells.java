///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../gallery/nodes/parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Tells each peer what that one has not acknowledged, and stops for ever where a third value comes while it tells the first. */
final class BroadcastNode extends SeenValuesNode {
    record Gossip(JsonNode value) implements Request<GossipOk> {}

    record GossipOk() {}

    private final Map<String, Set<JsonNode>> owed = new HashMap<>();

    BroadcastNode() {
        whenInitialised(() -> peers().forEach(peer -> {
            owed.put(peer, new LinkedHashSet<>());
            go(() -> keepTelling(peer));
        }));
        on(Broadcast.class, m -> {
            if (seen.add(m.message())) owed.values().forEach(values -> values.add(m.message()));
            return new BroadcastOk();
        });
        on(Gossip.class, m -> {
            seen.add(m.value());
            return new GossipOk();
        });
    }

    private void keepTelling(String peer) {
        while (true) {
            var told = new ArrayList<JsonNode>();
            for (var value : owed.get(peer)) {
                retry(() -> rpc(peer, new Gossip(value)));
                told.add(value);
            }
            owed.get(peer).removeAll(told);
            sleep(Duration.ofMillis(100));
        }
    }
}
