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
import tools.jackson.databind.JsonNode;

/** A message is acknowledged when it comes, and kept 300 ms later. */
final class BroadcastNode extends Node implements BroadcastMessages {
    private final Set<JsonNode> seen = new LinkedHashSet<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            after(Duration.ofMillis(300), () -> seen.add(m.message())); // blamed
            return new BroadcastOk();
        });
    }

    void main() {
        serve();
    }
}
