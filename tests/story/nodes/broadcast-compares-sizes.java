///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import node.Node;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** Nodes tell each other how many values they have, and who has more sends all. */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Count(int size) implements Notice {}

    record All(Set<JsonNode> messages) implements Notice {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            for (var peer : peers()) send(peer, new All(Set.of(m.message()))); // blamed
            return new BroadcastOk();
        });
        on(All.class, m -> {
            seen.addAll(m.messages());
        });
        on(Count.class, (m, from) -> {
            if (seen.size() > m.size()) send(from, new All(seen));
        });
        every(Duration.ofSeconds(1), () -> peers().forEach(peer -> send(peer, new Count(seen.size())))); // blamed
    }

    void main() {
        serve();
    }
}
