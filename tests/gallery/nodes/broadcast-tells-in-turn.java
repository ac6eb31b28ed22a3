///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.util.LinkedHashSet;
import java.util.Set;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** A node tells its peers one after the other before it answers: the error of one that is cut off ends that. */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Tell(JsonNode value) implements Request<TellOk> {}

    record TellOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            for (var peer : peers()) rpc(peer, new Tell(m.message())); // blamed
            seen.add(m.message());
            return new BroadcastOk();
        });
        on(Tell.class, m -> {
            seen.add(m.value());
            return new TellOk();
        });
    }

    void main() {
        serve();
    }
}
