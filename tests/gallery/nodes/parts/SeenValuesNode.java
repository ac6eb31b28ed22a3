//SOURCES ../messages/BroadcastMessages.java

import java.util.LinkedHashSet;
import java.util.Set;
import node.Node;
import tools.jackson.databind.JsonNode;

/** Serves reads from a set of values, and ignores the topology. A subclass fills the set. */
abstract class SeenValuesNode extends Node implements BroadcastMessages {
    final Set<JsonNode> seen = new LinkedHashSet<>();

    SeenValuesNode() {
        on(Topology.class, _ -> new TopologyOk());
        on(Read.class, _ -> new ReadOk(seen));
    }
}
