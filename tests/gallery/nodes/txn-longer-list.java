///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseTxnNode.java
//MAIN TransactionNode

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Json;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Nodes send each other their lists, and take the longer one for the newer. */
final class TransactionNode extends BaseTxnNode {
    record Lists(Map<String, List<JsonNode>> lists) implements Request<ListsOk> {}

    record ListsOk() {}

    private final Map<String, List<JsonNode>> lists = new HashMap<>();

    TransactionNode() {
        on(Txn.class, m -> {
            var done = m.txn().stream().map(this::carryOut).toList();
            for (var peer : peers()) rpc(peer, new Lists(lists));
            return new TxnOk(done);
        });
        on(Lists.class, m -> {
            m.lists().forEach((key, theirs) -> {
                if (theirs.size() > lists.getOrDefault(key, List.of()).size()) lists.put(key, new ArrayList<>(theirs));
            });
            return new ListsOk();
        });
    }

    @Override
    Op carryOut(Op op) {
        var list = lists.computeIfAbsent(op.k().asString(), key -> new ArrayList<>());
        if (op.isRead()) return op.with(Json.MAPPER.valueToTree(list));
        list.add(op.v()); // blamed
        return op;
    }
}
