import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import node.Node;
import node.Request;

public class BufferedStore extends Node {
    record Txn(List<Op> txn) implements Request<TxnOk> {}

    record TxnOk(List<Op> txn) {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Op(String kind, long key, Optional<Long> value) {}

    record Stamped(long value, long stamp) {}

    record Commit(Map<Long, Long> writes, long stamp) implements Request<CommitOk> {}

    record CommitOk() {}

    final Map<Long, Stamped> data = new HashMap<>();
    long clock;

    BufferedStore() {
        on(Txn.class, req -> {
            Map<Long, Long> buffer = new TreeMap<>();
            List<Op> out = new ArrayList<>();
            for (Op op : req.txn()) {
                if (op.kind().equals("w")) {
                    buffer.put(op.key(), op.value().get());
                    out.add(op);
                } else {
                    out.add(new Op("r", op.key(), lookup(op.key(), buffer)));
                }
            }
            if (!buffer.isEmpty()) {
                Commit commit = new Commit(buffer, ++clock * 10 + nodes().indexOf(id()));
                apply(commit);
                for (String peer : peers()) {
                    go(() -> retry(() -> rpc(peer, commit)));
                }
            }
            return new TxnOk(out);
        });
        on(Commit.class, req -> {
            apply(req);
            return new CommitOk();
        });
    }

    Optional<Long> lookup(long key, Map<Long, Long> buffer) {
        Stamped stored = data.get(key);
        if (stored != null) {
            return Optional.of(stored.value());
        }
        return Optional.ofNullable(buffer.get(key));
    }

    void apply(Commit commit) {
        clock = Math.max(clock, commit.stamp() / 10);
        commit.writes()
                .forEach((key, value) ->
                        data.merge(key, new Stamped(value, commit.stamp()), (a, b) -> b.stamp() > a.stamp() ? b : a));
    }

    public static void main(String[] args) {
        new BufferedStore().serve();
    }
}
