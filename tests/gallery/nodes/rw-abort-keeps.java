///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

// run: -w txn-rw-register --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --latency 20
// --consistency-models read-committed
// caught for: G1a
// told: read \[r \d+ \d+\], written by client .*, which failed
// caught for: dirty-update
// seeds: 10
// look-alike: tests/gallery/nodes/rw-primary.java
//
// run: -w txn-rw-register --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --latency 20 --max-txn-length 2
// --latency-dist exponential
// caught for: G-nonadjacent-item-realtime
// seeds: 60
// look-alike: tests/gallery/nodes/rw-primary.java

import java.util.Objects;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * At the first conflict the transaction is aborted. What it had written until then stays, and others read it and overwrite it.
 * The primary says in its log what it installs.
 */
final class TransactionNode extends RegisterTxnNode {
    record Find(JsonNode k) implements Request<Found> {}

    record Found(JsonNode v) {}

    record Exchange(JsonNode k, JsonNode from, JsonNode to) implements Request<Exchanged> {}

    record Exchanged(boolean isDone) {}

    TransactionNode() {
        on(Txn.class, m -> execute(m.txn()));
        on(Find.class, m -> new Found(find(m.k())));
        on(Exchange.class, m -> {
            boolean holds = Objects.equals(find(m.k()), m.from());
            if (holds) {
                store.put(m.k(), m.to()); // blamed
                log("installed [" + m.k() + ", " + m.to() + "]");
            }
            return new Exchanged(holds);
        });
    }

    private JsonNode find(JsonNode key) {
        return store.getOrDefault(key, NullNode.instance);
    }

    @Override
    Op carryOut(Op op) {
        var primary = nodes().getFirst();
        var value = rpc(primary, new Find(op.k())).v();
        if (op.isRead()) return op.with(value);
        boolean isDone = rpc(primary, new Exchange(op.k(), value, op.v())).isDone();
        if (!isDone) throw new RpcError(RpcError.ABORT, "key " + op.k() + " has changed");
        return op;
    }
}
