///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/OwnListsNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 1 --concurrency 4n --rate 100 --time-limit 5 --consistency-models read-committed
// warned of: nonmonotonic-read
// seeds: 5
// look-alike: tests/gallery/nodes/append-one-value.java

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** To relieve the store, every fifth transaction that only reads is answered from the last backup. */
final class TransactionNode extends OwnListsNode {
    private static final int BACKUP_EVERY = 50;

    private final Map<JsonNode, List<JsonNode>> store = new HashMap<>();
    private Map<JsonNode, List<JsonNode>> backup = Map.of();
    private int count;

    TransactionNode() {
        on(Txn.class, m -> {
            if (++count % BACKUP_EVERY == 0) backup = new HashMap<>(store);
            boolean readsOnly = m.txn().stream().allMatch(Op::isRead);
            var lists = readsOnly && count % 5 == 0 ? backup : store;
            return new TxnOk(m.txn().stream().map(op -> carryOut(op, lists)).toList());
        });
    }
}
