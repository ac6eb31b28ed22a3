///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

import java.util.ArrayList;
import java.util.HashMap;
import tools.jackson.databind.JsonNode;

/** Of two writes to one key in a transaction the first one stays. */
final class TransactionNode extends RegisterTxnNode {
    TransactionNode() {
        on(Txn.class, m -> {
            var writes = new HashMap<JsonNode, JsonNode>();
            var done = new ArrayList<Op>();
            for (var op : m.txn()) {
                if (!op.isRead()) writes.putIfAbsent(op.k(), op.v());
                done.add(op.isRead() ? op.with(writes.getOrDefault(op.k(), store.get(op.k()))) : op);
            }
            store.putAll(writes); // blamed
            return new TxnOk(done);
        });
    }
}
