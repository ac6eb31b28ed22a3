///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../8b.java
//MAIN SerializableNode

// idea: Stage 6's transactions, each as one entry of the log
// source: 6a.java as the state machine of 8b.java
// passes: 8b
// passes: 8b -w txn-rw-register --consistency-models strict-serializable

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.*;
import java.util.*;
import node.*;
import tools.jackson.databind.JsonNode;

/**
 * Every node runs whole transactions one at a time, in the order of the log. That makes them strictly serializable,
 * and unavailable to any node that cannot reach a leader with a majority.
 */
final class SerializableNode extends ReplicationNode {
    record Txn(List<Op> txn) implements Request<TxnOk> {}

    record TxnOk(List<Op> txn) {}

    /** A read or a write. On the wire: {@code ["r", key, null]} or {@code ["w", key, value]}. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Op(String kind, JsonNode key, JsonNode value) {}

    SerializableNode() {
        on(Txn.class, request -> {
            request.txn().forEach(SerializableNode::requireKnownKind);
            JsonNode reply = execute(Operation.of("txn", Json.MAPPER.valueToTree(request)));
            return Json.MAPPER.treeToValue(reply, TxnOk.class);
        });
    }

    @Override
    void applyCommand(Command command) {
        sessions.applyOnce(command, this::apply);
    }

    private Result apply(Operation operation) {
        if (!operation.name().equals("txn")) {
            return store.apply(operation);
        }
        Txn request = Json.MAPPER.treeToValue(operation.arguments().getFirst(), Txn.class);
        var results = new ArrayList<Op>();
        for (var op : request.txn()) {
            Result result = op.kind().equals("r")
                    ? store.read(op.key())
                    : store.apply(Operation.of("write", op.key(), op.value()));
            results.add(new Op(op.kind(), op.key(), result.value()));
        }
        return new Result(Result.Outcome.OK, Json.MAPPER.valueToTree(new TxnOk(results)));
    }

    /** A transaction cannot be rejected once it is in the log. */
    private static void requireKnownKind(Op op) {
        if (!op.kind().equals("r") && !op.kind().equals("w")) {
            throw new RpcError(RpcError.MALFORMED_REQUEST, "unknown operation \"" + op.kind() + "\"");
        }
    }

    @Override
    void main() {
        serve();
    }
}
