//SOURCES BaseTxnNode.java

import java.util.ArrayList;
import java.util.List;
import kv.Kv;
import node.Json;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Executes each read or append atomically on a list in lin-kv. A subclass chooses its handlers. */
abstract class StoredListsNode extends BaseTxnNode {
    final Kv<List<JsonNode>> store = new Kv<>(this, Kv.LIN, new TypeReference<>() {});

    @Override
    Op carryOut(Op op) {
        String key = op.k().toString();
        if (op.isRead()) {
            return op.with(Json.MAPPER.valueToTree(store.read(key).orElse(List.of())));
        }
        boolean appended = false;
        while (!appended) {
            List<JsonNode> list = store.read(key).orElse(List.of());
            var longer = new ArrayList<>(list);
            longer.add(op.v());
            appended = store.casOrCreate(key, list, longer);
        }
        return op;
    }
}
