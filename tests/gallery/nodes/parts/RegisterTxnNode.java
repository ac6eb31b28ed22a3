//SOURCES BaseTxnNode.java

import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Executes reads and writes on registers in memory. */
abstract class RegisterTxnNode extends BaseTxnNode {
    final Map<JsonNode, JsonNode> store = new HashMap<>();

    @Override
    Op carryOut(Op op) {
        if (op.isRead()) {
            return op.with(store.getOrDefault(op.k(), NullNode.instance));
        }
        store.put(op.k(), op.v());
        return op;
    }
}
