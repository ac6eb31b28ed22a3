///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** The answer to reads is kept until a client brings something new. What another node brings does not count. */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Deliver(JsonNode message) implements Request<DeliverOk> {}

    record DeliverOk() {}

    private final Set<JsonNode> seen = new HashSet<>();
    private ReadOk answer;

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> {
            if (answer == null) answer = new ReadOk(List.copyOf(seen)); // blamed
            return answer; // blamed
        });
        on(Broadcast.class, m -> {
            seen.add(m.message());
            answer = null;
            for (var peer : peers()) rpc(peer, new Deliver(m.message()));
            return new BroadcastOk();
        });
        on(Deliver.class, m -> {
            seen.add(m.message()); // blamed
            return new DeliverOk();
        });
    }

    void main() {
        serve();
    }
}
