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

/** Tells one peer after the other, until one does not answer. */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Tell(JsonNode value) implements Request<TellOk> {}

    record TellOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            go(() -> peers().forEach(peer -> rpc(peer, new Tell(m.message())))); // blamed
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
