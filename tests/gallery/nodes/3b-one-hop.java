///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

// run: 3b
// caught for: lost
// caught for: diverged
// seeds: 5
// look-alike: challenges/3b.java

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Node;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** The origin sends a value to its neighbours. They do not forward it, so the other nodes never receive it. */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Deliver(JsonNode message) implements Notice {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private List<String> neighbours = List.of();

    BroadcastNode() {
        on(Topology.class, request -> {
            neighbours = request.topology().get(id());
            return new TopologyOk();
        });
        on(Read.class, request -> new ReadOk(seen));
        // tag::attempt[]
        on(Broadcast.class, request -> {
            seen.add(request.message());
            for (var neighbour : neighbours) {
                send(neighbour, new Deliver(request.message()));
            }
            return new BroadcastOk();
        });
        on(Deliver.class, deliver -> {
            seen.add(deliver.message());
        });
        // end::attempt[]
    }

    void main() {
        serve();
    }
}
