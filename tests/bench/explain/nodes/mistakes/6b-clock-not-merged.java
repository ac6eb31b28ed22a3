import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

final class MyNode extends Node {
    record Txn(List<Op> txn) implements Request<TxnOk> {}

    record TxnOk(List<Op> txn) {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Op(String kind, Long key, JsonNode value) {}

    record Write(long key, JsonNode value, long time, String node) {}

    record Replicate(List<Write> writes) implements Request<ReplicateOk> {}

    record ReplicateOk() {}

    private final Map<Long, Write> store = new HashMap<>();
    private long clock;

    MyNode() {
        on(Txn.class, r -> {
            long time = ++clock;
            List<Op> out = new ArrayList<>();
            Map<Long, Write> writes = new HashMap<>();
            for (Op op : r.txn()) {
                if (op.kind().equals("r")) {
                    Write w = store.get(op.key());
                    out.add(new Op("r", op.key(), w == null ? null : w.value()));
                } else {
                    Write w = new Write(op.key(), op.value(), time, id());
                    store.put(op.key(), w);
                    writes.put(op.key(), w);
                    out.add(op);
                }
            }
            if (!writes.isEmpty()) {
                Replicate m = new Replicate(List.copyOf(writes.values()));
                for (String p : peers()) {
                    go(() -> retry(() -> rpc(p, m)));
                }
            }
            return new TxnOk(out);
        });
        on(Replicate.class, m -> {
            for (Write w : m.writes()) {
                Write old = store.get(w.key());
                if (old == null || newer(w, old)) {
                    store.put(w.key(), w);
                }
            }
            return new ReplicateOk();
        });
    }

    private static boolean newer(Write a, Write b) {
        if (a.time() != b.time()) {
            return a.time() > b.time();
        }
        return a.node().compareTo(b.node()) > 0;
    }

    void main() {
        serve();
    }
}
