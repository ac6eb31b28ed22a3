///usr/bin/env true; exec "$(dirname "$0")/../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../shared/node/*.java
//MAIN TransactionNode

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.Duration;
import java.util.*;
import node.Node;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * 6b: Transactions on several nodes, each of which always answers. A transaction runs on the node that was asked, alone, and
 * takes one Lamport time for all its writes. Of two writes of a key the later one counts, everywhere (by time, then by name): so
 * all nodes come to the same, and never to a mixture of two transactions that wrote the same keys.
 *
 * <p>A node that has news sends each peer its whole store, a batch at a time, until the peer has acknowledged it. What is news
 * there goes on from there, and ends where it is none: an idle network is silent. (A state-based replicated data type: Shapiro et
 * al., 2011.) So whoever has an answer has the question too, since one message holds all that its sender knows, and is taken in
 * one step. The price is bytes: messages grow with the store.
 *
 * <p>A node that begins may have had an earlier life. So it asks the others for all they have; and its clock begins at the wall
 * clock's nanoseconds, or its writes would be older than those of that life.
 */
final class TransactionNode extends Node {
    private static final Duration PERIOD = Duration.ofMillis(100); // a busy node tells one peer in that time
    private static final int BATCH = 40; // transactions that are worth a message
    private static final Duration PATIENCE = Duration.ofSeconds(2); // after which fewer are worth one too

    record Txn(List<Op> txn) implements Request<TxnOk> {}

    record TxnOk(List<Op> txn) {}

    /** Written as {@code [f, k, v]}. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Op(String f, JsonNode k, JsonNode v) {}

    record Merge(List<Write> writes) implements Request<MergeOk> {}

    record MergeOk() {}

    record Fetch() implements Request<Merge> {}

    // tag::write[]
    record Write(JsonNode k, JsonNode v, long time, String life) {
        boolean isLaterThan(Write other) {
            return other == null || time > other.time || time == other.time && life.compareTo(other.life) > 0;
        }
    }
    // end::write[]

    private final Map<JsonNode, Write> store = new HashMap<>();
    private long changes; // how many there have been to the store
    private long served; // transactions of this node's own clients
    private long clock;
    private String life; // this node's name in this life: two may come to the same time

    TransactionNode() {
        // tag::restart[]
        whenInitialised(() -> {
            clock = now().toEpochMilli() * 1_000_000; // no life writes as often as that
            life = id() + "-" + Integer.toHexString(random().nextInt());
            for (var peer : peers()) {
                go(() -> merge(retry(() -> rpc(peer, new Fetch()))));
                go(() -> keepTelling(peer));
            }
        });
        on(Fetch.class, m -> all());
        // end::restart[]
        // tag::txn[]
        on(Txn.class, m -> {
            var writes = new LinkedHashMap<JsonNode, JsonNode>();
            var done = m.txn().stream().map(op -> carryOut(op, writes)).toList();
            served++;
            clock++;
            writes.forEach((k, v) -> install(new Write(k, v, clock, life)));
            return new TxnOk(done);
        });
        // end::txn[]
        on(Merge.class, m -> {
            merge(m);
            return new MergeOk();
        });
    }

    // tag::merge[]
    private void merge(Merge told) {
        for (var write : told.writes()) {
            clock = Math.max(clock, write.time());
            if (write.isLaterThan(store.get(write.k()))) install(write);
        }
    }
    // end::merge[]

    // tag::carry-out[]
    private Op carryOut(Op op, Map<JsonNode, JsonNode> writes) {
        switch (op.f()) {
            case "r" -> {
                var stored = store.containsKey(op.k()) ? store.get(op.k()).v() : NullNode.instance;
                return new Op("r", op.k(), writes.getOrDefault(op.k(), stored));
            }
            case "w" -> {
                writes.put(op.k(), op.v());
                return op;
            }
            default -> throw new RpcError(RpcError.MALFORMED_REQUEST, "no operation \"" + op.f() + "\"");
        }
    }
    // end::carry-out[]

    // tag::tell[]
    private void install(Write write) {
        store.put(write.k(), write);
        changes++;
    }

    private Merge all() {
        return new Merge(List.copyOf(store.values()));
    }

    private void keepTelling(String peer) {
        for (long told = 0; ; pause()) {
            while (told == changes) sleep(PERIOD.multipliedBy(peers().size()));
            told = retry(() -> tell(peer));
        }
    }

    /** Awaits the next message to a peer. Each peer has its share of the periods, and of the transactions. */
    private void pause() {
        long due = served + (long) BATCH * peers().size();
        sleep(PERIOD.multipliedBy(peers().size()));
        for (int i = peers().size(); i < PATIENCE.dividedBy(PERIOD) && served < due; i++) sleep(PERIOD);
    }

    /** @return how many changes the peer knows of now */
    private long tell(String peer) {
        long telling = changes;
        rpc(peer, all());
        return telling;
    }
    // end::tell[]

    void main() {
        serve();
    }
}
