///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//MAIN BroadcastNode

// idea: List instead of a set
// source: github.com/teivah/gossip-glomers, 3a
// passes: 3a
// survives: slow, pause, clock

import java.util.ArrayList;
import java.util.List;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * Each broadcast is put behind the others. That is right as long as each comes once, and in this stage's run it does: every
 * client sends a value of its own, and never again.
 *
 * <p>A client that heard no answer would ask again, and the value be read twice. With more nodes it takes no fault, only two ways
 * to one of them: tests/gallery/nodes/3b-list.java.
 */
final class BroadcastNode extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(JsonNode message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(List<JsonNode> messages) {}

    private final List<JsonNode> messages = new ArrayList<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(messages));
        on(Broadcast.class, m -> {
            messages.add(m.message());
            return new BroadcastOk();
        });
    }

    void main() {
        serve();
    }
}
