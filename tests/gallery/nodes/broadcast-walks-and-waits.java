///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/AcknowledgingNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** A node goes through what it owes a peer and awaits each answer, while clients bring more of it. */
final class BroadcastNode extends AcknowledgingNode {
    private final Map<String, Set<JsonNode>> owed = new HashMap<>();

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            for (var peer : peers())
                owed.computeIfAbsent(peer, p -> new LinkedHashSet<>()).add(m.message()); // blamed
            return new BroadcastOk();
        });
        whenInitialised(() -> peers().forEach(peer -> every(Duration.ofMillis(100), () -> tell(peer))));
    }

    private void tell(String peer) {
        var values = owed.computeIfAbsent(peer, p -> new LinkedHashSet<>());
        for (var value : values) rpc(peer, new Deliver(value)); // blamed
        values.clear();
    }
}
