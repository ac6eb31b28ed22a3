///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//MAIN BroadcastNode

// idea: Stateless node, values in lin-kv
// source: every service that has a database
// passes: 3a
// survives: one-way, link, loss, duplication, reordering, service-timeout, spike, slow, pause, crash, clock

import java.util.ArrayList;
import java.util.List;
import kv.Kv;
import node.Node;
import node.Request;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/**
 * What a node has to do before it answers so that its end loses nothing: the value is in lin-kv, which does not crash. The list
 * there is changed by compare-and-set, so an attempt that is made twice adds nothing twice, and two at a time do not overwrite
 * each other.
 *
 * <p>The node could be ended at any moment, or stand beside another one. That costs four messages a broadcast and two a read,
 * and they grow with the list. While the store cannot be reached there is neither.
 */
final class BroadcastNode extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(JsonNode message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(List<JsonNode> messages) {}

    private static final String KEY = "messages";

    private final Kv<List<JsonNode>> kv = new Kv<>(this, Kv.LIN, new TypeReference<List<JsonNode>>() {});

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(retry(this::stored)));
        on(Broadcast.class, m -> {
            while (!retry(() -> isStored(m.message()))) {}
            return new BroadcastOk();
        });
    }

    private List<JsonNode> stored() {
        return kv.read(KEY).orElse(List.of());
    }

    private boolean isStored(JsonNode message) {
        var before = stored();
        if (before.contains(message)) return true;
        var after = new ArrayList<>(before);
        after.add(message);
        return kv.casOrCreate(KEY, before, after);
    }

    void main() {
        serve();
    }
}
