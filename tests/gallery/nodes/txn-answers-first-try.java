///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/TxnMessages.java
//MAIN TransactionNode

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.Kv;
import node.Json;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Where another transaction was quicker, the writes are made anew, and what had been read is answered as it was. */
final class TransactionNode extends GalleryNode implements TxnMessages {
    private static final String ROOT = "root";

    private final Kv<Map<String, List<JsonNode>>> kv =
            new Kv<>(this, Kv.LIN, new TypeReference<Map<String, List<JsonNode>>>() {});

    TransactionNode() {
        on(Txn.class, m -> {
            var before = kv.read(ROOT).orElse(Map.of());
            var after = new TreeMap<>(before);
            var done = m.txn().stream().map(op -> carryOut(op, after)).toList();
            while (!kv.casOrCreate(ROOT, before, after)) {
                before = kv.read(ROOT).orElse(Map.of());
                after.clear();
                after.putAll(before);
                m.txn().forEach(op -> carryOut(op, after));
            }
            return new TxnOk(done);
        });
    }

    private static Op carryOut(Op op, Map<String, List<JsonNode>> lists) {
        var key = op.k().asString();
        var list = new ArrayList<>(lists.getOrDefault(key, List.of()));
        if (op.isRead()) return op.with(Json.MAPPER.valueToTree(list));
        list.add(op.v());
        lists.put(key, list);
        return op;
    }
}
