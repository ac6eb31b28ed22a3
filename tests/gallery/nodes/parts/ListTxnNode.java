//SOURCES BaseTxnNode.java

import java.util.HashMap;
import java.util.Map;
import node.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;

/** Executes reads and appends on lists in memory. */
abstract class ListTxnNode extends BaseTxnNode {
    final Map<JsonNode, ArrayNode> lists = new HashMap<>();

    ArrayNode listOf(JsonNode key) {
        return lists.computeIfAbsent(key, _ -> Json.MAPPER.createArrayNode());
    }

    @Override
    Op carryOut(Op op) {
        if (op.isRead()) {
            return op.with(lists.containsKey(op.k()) ? lists.get(op.k()).deepCopy() : NullNode.instance);
        }
        listOf(op.k()).add(op.v());
        return op;
    }
}
