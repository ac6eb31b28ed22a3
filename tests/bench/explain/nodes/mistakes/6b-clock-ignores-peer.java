import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import node.Node;
import node.Request;

public class LamportStore extends Node {
    record Txn(List<Op> txn) implements Request<TxnOk> {}

    record TxnOk(List<Op> txn) {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Op(String kind, long key, Optional<Long> value) {}

    record Cell(long value, long time, String writer) {}

    record Update(Map<Long, Long> writes, long time) implements Request<UpdateOk> {}

    record UpdateOk() {}

    final Map<Long, Cell> cells = new HashMap<>();
    long lamport;

    LamportStore() {
        on(Txn.class, req -> {
            long time = ++lamport;
            Map<Long, Long> writes = new TreeMap<>();
            List<Op> done = new ArrayList<>();
            for (Op op : req.txn()) {
                if (op.kind().equals("w")) {
                    cells.put(op.key(), new Cell(op.value().get(), time, id()));
                    writes.put(op.key(), op.value().get());
                    done.add(op);
                } else {
                    done.add(new Op(
                            "r",
                            op.key(),
                            Optional.ofNullable(cells.get(op.key())).map(Cell::value)));
                }
            }
            if (!writes.isEmpty()) {
                for (String peer : peers()) {
                    go(() -> retry(() -> rpc(peer, new Update(writes, time))));
                }
            }
            return new TxnOk(done);
        });
        on(Update.class, (req, from) -> {
            req.writes().forEach((key, value) -> {
                Cell old = cells.get(key);
                boolean wins = old == null
                        || req.time() > old.time()
                        || req.time() == old.time() && from.compareTo(old.writer()) > 0;
                if (wins) {
                    cells.put(key, new Cell(value, req.time(), from));
                }
            });
            return new UpdateOk();
        });
    }

    public static void main(String[] args) {
        new LamportStore().serve();
    }
}
