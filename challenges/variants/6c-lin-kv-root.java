///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES parts/TransactionNode.java
//MAIN RootNode

// idea: Whole state behind one lin-kv pointer; abort on conflict
// source: jepsen-io/maelstrom, doc/05-datomic; github.com/denpeshkov/gossip-glomers, 6
// passes: 6c --rate 100 --availability 0 --consistency-models strict-serializable
// run: 6c --time-limit 3 --nemesis-interval 1
// caught for: unavailable
// seeds: 3

import java.util.List;
import kv.Kv;
import node.RpcError;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * As Datomic does it: a state is a map that never changes, stored under a name of its own, and lin-kv's "root" says which is
 * the present one. A transaction reads the root, works on that state, stores the next one and moves the root by
 * compare-and-set. Who comes second aborts, and its client is told that nothing happened.
 *
 * <p>Strictly serializable, which is as strong as it gets, for eight messages a transaction and the whole state in two of
 * them. And not what 6c asks: it aborts under load, and stands still where the store cannot be reached. Available and
 * serializable exclude each other.
 */
final class RootNode extends TransactionNode {
    private static final String ROOT = "root";

    private final Kv<String> root = new Kv<>(this, Kv.LIN, String.class);
    private final Kv<ObjectNode> states = new Kv<>(this, Kv.LIN, ObjectNode.class);

    @Override
    List<Op> execute(List<Op> txn) {
        var name = root.read(ROOT).orElse("");
        var state = name.isEmpty()
                ? JsonNodeFactory.instance.objectNode()
                : states.read(name).orElseThrow();
        var done = txn.stream().map(op -> applyTo(state, op)).toList();
        if (!txn.stream().allMatch(Op::isRead)) commit(name, state);
        return done;
    }

    private static Op applyTo(ObjectNode state, Op op) {
        var key = op.k().toString();
        if (op.isRead()) return op.with(state.optional(key).orElse(NullNode.instance));
        state.set(key, op.v());
        return op;
    }

    private void commit(String before, ObjectNode state) {
        var name = id() + "-" + Long.toHexString(random().nextLong());
        states.write(name, state);
        if (!root.casOrCreate(ROOT, before, name))
            throw new RpcError(RpcError.TXN_CONFLICT, "another transaction was first");
    }

    void main() {
        serve();
    }
}
