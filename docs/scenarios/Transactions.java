package scenarios;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import node.Node;
import node.Request;
import sim.Cluster;

/** The requests of stage 6. Each call is one transaction. */
record Transactions(Cluster<Node> cluster) {
    record Txn(List<Op> txn) implements Request<TxnOk> {}

    record TxnOk(List<Op> txn) {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Op(String kind, int key, Optional<Integer> value) {}

    void write(String node, Map<Integer, Integer> values) {
        List<Op> writes = values.keySet().stream()
                .sorted()
                .map(key -> new Op("w", key, Optional.of(values.get(key))))
                .toList();
        cluster.client(node).call(new Txn(writes));
    }

    /** Returns the values of those keys that have one. */
    Map<Integer, Integer> read(String node, Integer... keys) {
        List<Op> reads =
                Stream.of(keys).map(key -> new Op("r", key, Optional.empty())).toList();
        var values = new TreeMap<Integer, Integer>();
        for (Op read : cluster.client(node).call(new Txn(reads)).txn()) {
            read.value().ifPresent(value -> values.put(read.key(), value));
        }
        return values;
    }
}
