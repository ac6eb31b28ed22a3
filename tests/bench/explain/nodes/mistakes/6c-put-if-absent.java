// cause: the write set uses putIfAbsent, so a transaction that writes a key twice replicates its FIRST value; the
// peer exposes an intermediate value (G1b).

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
import node.Request;

public class Replica extends Node {
    record Txn(List<Object[]> txn) implements Request<TxnOk> {}

    record TxnOk(List<Object[]> txn) {}

    record Apply(long version, Map<Integer, Integer> writes) implements Request<Applied> {}

    record Applied() {}

    final Map<Integer, Integer> data = new HashMap<>();
    final Map<Integer, Long> versions = new HashMap<>();
    long lamport = 0;

    Replica() {
        on(Txn.class, this::execute);
        on(Apply.class, a -> {
            lamport = Math.max(lamport, a.version() / 10);
            a.writes().forEach((k, v) -> {
                if (a.version() > versions.getOrDefault(k, -1L)) {
                    data.put(k, v);
                    versions.put(k, a.version());
                }
            });
            return new Applied();
        });
    }

    TxnOk execute(Txn t) {
        long version = ++lamport * 10 + nodes().indexOf(id());
        Map<Integer, Integer> writeSet = new TreeMap<>();
        for (Object[] op : t.txn()) {
            int key = ((Number) op[1]).intValue();
            switch ((String) op[0]) {
                case "r" -> op[2] = data.get(key);
                case "w" -> {
                    int value = ((Number) op[2]).intValue();
                    data.put(key, value);
                    versions.put(key, version);
                    writeSet.putIfAbsent(key, value);
                }
            }
        }
        if (!writeSet.isEmpty()) {
            for (String p : peers()) {
                go(() -> retry(() -> rpc(p, new Apply(version, writeSet))));
            }
        }
        return new TxnOk(t.txn());
    }

    public static void main(String[] args) {
        new Replica().serve();
    }
}
