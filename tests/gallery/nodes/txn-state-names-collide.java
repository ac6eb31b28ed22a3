///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/TxnMessages.java
//MAIN TransactionNode

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import kv.Kv;
import node.RpcError;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Each state is stored in lin-kv under a name of its own, and "root" names the present one. Who is too late aborts. */
final class TransactionNode extends GalleryNode implements TxnMessages {
    private final Kv<String> root = new Kv<>(this, Kv.LIN, String.class);
    private final Kv<List<Op>> states = new Kv<>(this, Kv.LIN, new TypeReference<List<Op>>() {});
    private long count;

    TransactionNode() {
        on(Txn.class, m -> {
            var before = root.read("root").orElse("");
            var state = new LinkedHashMap<JsonNode, Op>();
            if (!before.isEmpty()) for (var op : states.read(before).orElseThrow()) state.put(op.k(), op);
            var done = new ArrayList<Op>();
            for (var op : m.txn()) {
                if (op.f().equals("w")) state.put(op.k(), op);
                var value = state.containsKey(op.k()) ? state.get(op.k()).v() : NullNode.instance;
                done.add(new Op(op.f(), op.k(), value));
            }
            if (m.txn().stream().allMatch(op -> op.f().equals("r"))) return new TxnOk(done);
            var after = "state " + ++count;
            states.write(after, List.copyOf(state.values())); // blamed
            if (!root.casOrCreate("root", before, after))
                throw new RpcError(RpcError.TXN_CONFLICT, "another transaction was first");
            return new TxnOk(done);
        });
    }
}
