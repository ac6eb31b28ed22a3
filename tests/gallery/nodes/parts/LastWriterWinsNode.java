//SOURCES BaseTxnNode.java

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Replicates whole transactions in batches, with last writer wins. A subclass chooses the timestamps. */
abstract class LastWriterWinsNode extends BaseTxnNode {
    record Write(JsonNode key, JsonNode value, long time, String origin) {
        /** A transaction may write a key twice with one timestamp, so a tie within a node goes to the later write. */
        boolean replaces(Write other) {
            return time != other.time ? time > other.time : origin.compareTo(other.origin) >= 0;
        }
    }

    record Replicate(List<Write> writes) implements Request<ReplicateOk> {}

    record ReplicateOk() {}

    final Map<JsonNode, Write> store = new HashMap<>();

    /** The highest timestamp that this node has seen. */
    long clock;

    private final List<Write> outbox = new ArrayList<>();

    LastWriterWinsNode() {
        on(Txn.class, request -> execute(request.txn()));
        on(Replicate.class, request -> {
            request.writes().forEach(this::install);
            return new ReplicateOk();
        });
        every(Duration.ofMillis(100), this::flush);
    }

    /** Returns the timestamp of the running transaction's next write. */
    abstract long timestamp(JsonNode key);

    @Override
    Op carryOut(Op op) {
        if (op.isRead()) {
            Write latest = store.get(op.k());
            return op.with(latest == null ? NullNode.instance : latest.value());
        }
        var write = new Write(op.k(), op.v(), timestamp(op.k()), id());
        install(write);
        outbox.add(write);
        return op;
    }

    private void install(Write write) {
        clock = Math.max(clock, write.time());
        store.merge(write.key(), write, (current, _) -> write.replaces(current) ? write : current);
    }

    private void flush() {
        if (outbox.isEmpty()) {
            return;
        }
        var batch = new Replicate(List.copyOf(outbox));
        outbox.clear();
        for (String peer : peers()) {
            go(() -> retry(() -> rpc(peer, batch)));
        }
    }
}
