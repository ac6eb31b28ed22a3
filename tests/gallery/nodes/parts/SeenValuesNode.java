//SOURCES BaseBroadcastNode.java

import java.util.LinkedHashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Serves reads from a set of values, and ignores the topology. A subclass fills the set. */
abstract class SeenValuesNode extends BaseBroadcastNode {
    final Set<JsonNode> seen = new LinkedHashSet<>();

    SeenValuesNode() {
        on(Read.class, _ -> new ReadOk(seen));
    }
}
