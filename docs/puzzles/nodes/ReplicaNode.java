import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.List;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Runs the operations of a transaction one by one, on this node's replica. */
abstract class ReplicaNode extends Node {
    record Txn(List<Op> txn) implements Request<TxnOk> {}

    record TxnOk(List<Op> txn) {}

    /** A read or a write. On the wire: {@code ["r", key, null]} or {@code ["w", key, value]}. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Op(String kind, JsonNode key, JsonNode value) {}

    ReplicaNode() {
        on(Txn.class, this::execute);
    }

    abstract JsonNode read(JsonNode key);

    abstract void write(JsonNode key, JsonNode value);

    private TxnOk execute(Txn request) {
        var results = new ArrayList<Op>();
        for (var op : request.txn()) {
            if (op.kind().equals("r")) {
                results.add(new Op("r", op.key(), read(op.key())));
            } else {
                write(op.key(), op.value());
                results.add(op);
            }
        }
        return new TxnOk(results);
    }
}
