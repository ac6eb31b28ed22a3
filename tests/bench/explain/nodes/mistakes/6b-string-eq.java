// cause: String == : op.get(0) == "r" is never true for a parsed string, so each read is taken for a write of null
// and comes back null.

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
import node.Notice;
import node.Request;

public class Registers extends Node {
    record Txn(List<List<Object>> txn) implements Request<TxnOk> {}

    record TxnOk(List<List<Object>> txn) {}

    record Cell(Object value, long stamp) {}

    record Snapshot(Map<String, Cell> cells) implements Notice {}

    final Map<String, Cell> cells = new TreeMap<>();
    long clock;

    Registers() {
        on(Txn.class, t -> {
            long stamp = ++clock * 100 + nodes().indexOf(id());
            List<List<Object>> result = new ArrayList<>();
            for (List<Object> op : t.txn()) {
                String key = op.get(1).toString();
                if (op.get(0) == "r") {
                    Cell c = cells.get(key);
                    result.add(Arrays.asList("r", op.get(1), c == null ? null : c.value()));
                } else {
                    cells.put(key, new Cell(op.get(2), stamp));
                    result.add(op);
                }
            }
            return new TxnOk(result);
        });
        on(Snapshot.class, (Snapshot s) -> {
            s.cells().forEach((k, c) -> {
                clock = Math.max(clock, c.stamp() / 100);
                cells.merge(k, c, (a, b) -> a.stamp() >= b.stamp() ? a : b);
            });
        });
        every(Duration.ofMillis(200), () -> peers().forEach(p -> send(p, new Snapshot(cells))));
    }

    public static void main(String[] args) {
        new Registers().serve();
    }
}
