//SOURCES GalleryNode.java
//SOURCES ../messages/TxnMessages.java

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import node.Json;
import tools.jackson.databind.JsonNode;

/** Lists in the memory of a node. */
abstract class OwnListsNode extends GalleryNode implements TxnMessages {
    /** Reads one of {@code lists}, or puts a longer one in its place. */
    static Op carryOut(Op op, Map<JsonNode, List<JsonNode>> lists) {
        var list = lists.getOrDefault(op.k(), List.of());
        if (op.isRead()) return op.with(Json.MAPPER.valueToTree(list));
        var longer = new ArrayList<>(list);
        longer.add(op.v());
        lists.put(op.k(), longer);
        return op;
    }
}
