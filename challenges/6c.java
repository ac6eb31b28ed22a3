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
 * 6c: Transactions as in 6b, with the same promise in short messages: not the whole store goes to a peer, but what is news to it.
 * (A state-based replicated data type, sent as deltas: Almeida et al., 2018.) News is more than what a node's own clients wrote.
 * If each node told only that, a third one could hear B's answer to A before it hears A. So a node passes on what it hears, and
 * each message brings its receiver up to everything that the sender knows.
 *
 * <p>Each node's store is at all times the outcome of a set of whole transactions, with all that those saw, by Lamport time. That
 * is more than read committed: atomic visibility, and read-your-writes, monotonic reads and causal order for a client that stays
 * with its node while that lives. News also finds its way around a cut link. It ends when it is no news, so an idle network is
 * silent.
 *
 * <p>A peer that begins anew has lost what it had acknowledged, and what is new makes no sense without that. So it takes no news
 * from another node that has not yet told it all there is. Its clients it answers meanwhile, as the stage asks.
 */
class TransactionNode extends Node {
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

    record Write(JsonNode k, JsonNode v, long time, String life) {
        boolean isLaterThan(Write other) {
            return other == null || time > other.time || time == other.time && life.compareTo(other.life) > 0;
        }
    }

    final Map<JsonNode, Write> store = new HashMap<>(); // a variant merges in another way
    private final Map<String, Map<JsonNode, Write>> owed = new LinkedHashMap<>();
    private final Set<String> heard = new HashSet<>(); // the peers that have told this life all they had
    private long served; // transactions of this node's own clients
    long clock;
    private String life; // this node's name in this life: two may come to the same time

    TransactionNode() {
        whenInitialised(() -> {
            clock = now().toEpochMilli() * 1_000_000; // no life writes as often as that
            life = id() + "-" + Integer.toHexString(random().nextInt());
            for (var peer : peers()) {
                owed.put(peer, new LinkedHashMap<>());
                go(() -> {
                    merge(retry(() -> rpc(peer, new Fetch())).writes());
                    heard.add(peer);
                });
            }
        });
        on(Fetch.class, m -> new Merge(List.copyOf(store.values())));
        on(Txn.class, m -> {
            var writes = new LinkedHashMap<JsonNode, JsonNode>();
            var done = m.txn().stream().map(op -> carryOut(op, writes)).toList();
            served++;
            clock++;
            writes.forEach((k, v) -> install(new Write(k, v, clock, life)));
            return new TxnOk(done);
        });
        on(Merge.class, (m, from) -> {
            if (!heard.contains(from))
                throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "asks for all there is first");
            merge(m.writes());
            return new MergeOk();
        });
    }

    // tag::merge[]
    void merge(List<Write> writes) {
        for (var write : writes) {
            clock = Math.max(clock, write.time());
            if (write.isLaterThan(store.get(write.k()))) install(write);
        }
    }
    // end::merge[]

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

    // tag::install[]
    private void install(Write write) {
        store.put(write.k(), write);
        owed.forEach((peer, debt) -> {
            if (debt.isEmpty()) go(() -> pay(peer, debt)); // otherwise it is being paid already
            debt.put(write.k(), write);
        });
    }
    // end::install[]

    // tag::pay[]
    private void pay(String peer, Map<JsonNode, Write> debt) {
        sleep(PERIOD.multipliedBy(peers().size())); // or all who hear it would tell all others at one moment
        while (!debt.isEmpty()) {
            var paid = retry(() -> {
                var writes = List.copyOf(debt.values());
                rpc(peer, new Merge(writes));
                return writes;
            });
            pause(); // still in debt, so that nobody else begins to pay
            for (var write : paid) debt.remove(write.k(), write); // unless it has been overwritten since
        }
    }
    // end::pay[]

    /** Awaits the next message to a peer. Each peer has its share of the periods, and of the transactions. */
    private void pause() {
        long due = served + (long) BATCH * peers().size();
        sleep(PERIOD.multipliedBy(peers().size()));
        for (int i = peers().size(); i < PATIENCE.dividedBy(PERIOD) && served < due; i++) sleep(PERIOD);
    }

    void main() {
        serve();
    }
}
