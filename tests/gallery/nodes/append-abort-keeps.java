///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredListsNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --consistency-models read-committed
// caught for: G1a
// caught for: dirty-update
// seeds: 20
// look-alike: tests/gallery/nodes/append-primary.java

import java.util.ArrayList;
import java.util.List;
import node.Json;
import node.RpcError;

/** At the first conflict the transaction is aborted. What it had appended until then stays, and others append to it. */
final class TransactionNode extends StoredListsNode {
    TransactionNode() {
        on(Txn.class, m -> execute(m.txn()));
    }

    @Override
    Op carryOut(Op op) {
        var key = op.k().toString();
        var list = store.read(key).orElse(List.of());
        if (op.isRead()) return op.with(Json.MAPPER.valueToTree(list));
        var longer = new ArrayList<>(list);
        longer.add(op.v());
        if (!store.casOrCreate(key, list, longer)) { // blamed
            throw new RpcError(RpcError.ABORT, "key " + key + " has changed");
        }
        return op;
    }
}
