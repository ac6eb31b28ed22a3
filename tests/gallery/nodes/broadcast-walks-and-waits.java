///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** A node goes through what it owes a peer and awaits each answer, while clients bring more of it. */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Tell(JsonNode value) implements Request<TellOk> {}

    record TellOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private final Map<String, Set<JsonNode>> owed = new HashMap<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            for (var peer : peers())
                owed.computeIfAbsent(peer, p -> new LinkedHashSet<>()).add(m.message()); // blamed
            return new BroadcastOk();
        });
        on(Tell.class, m -> {
            seen.add(m.value());
            return new TellOk();
        });
        whenInitialised(() -> peers().forEach(peer -> every(Duration.ofMillis(100), () -> tell(peer))));
    }

    private void tell(String peer) {
        var values = owed.computeIfAbsent(peer, p -> new LinkedHashSet<>());
        for (var value : values) rpc(peer, new Tell(value)); // blamed
        values.clear();
    }

    void main() {
        serve();
    }
}
