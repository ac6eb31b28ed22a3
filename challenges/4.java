///usr/bin/env true; exec "$(dirname "$0")/../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../shared/node/*.java
//SOURCES ../shared/kv/*.java
//MAIN CounterNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.Kv;
import node.Loop;
import node.Node;
import node.Request;
import node.RpcError;

/**
 * 4: A counter on seq-kv. Each node keeps the sum of its own adds there, under its own name. Nobody else writes it, so no add is
 * lost to another. An add is acknowledged when seq-kv has it; those that come meanwhile go together in the next write.
 *
 * <p>Nobody reads another's sum there, since seq-kv may show an old one for ever. Nodes tell each other. Of two sums of a node
 * the greater one counts, so a message may come late or twice. A read is answered at once from what the node knows, whoever is
 * cut off, and a node that starts anew finds its own sum under its name. That is why this is the answer, and not the cheaper
 * variants/4-in-memory.java, which forgets what it has acknowledged when it crashes.
 */
class CounterNode extends Node {
    /** A node tells one other in that time: the longer, the fewer messages, and the older the sums that a client reads. */
    private static final Duration PERIOD = Duration.ofSeconds(1);

    record Add(long delta) implements Request<AddOk> {}

    record AddOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(long value) {}

    /** What a node knows. The answer is the same of the other one. */
    record Sums(Map<String, Long> byNode) implements Request<Sums> {}

    /**
     * One node's sum in seq-kv.
     *
     * @param write the name of the write that left it. No two are equal, so a compare-and-set that comes late or twice finds
     *     another value than it expects, and does nothing
     */
    record Share(long sum, String write) {}

    // tag::state[]
    final Kv<Share> kv = new Kv<>(this, Kv.SEQ, Share.class);
    final Map<String, Long> sums = new TreeMap<>(); // by node, as far as seq-kv has them
    private final Map<String, Map<String, Long>> known = new HashMap<>(); // the sums that each peer last told
    private Share own = new Share(0, "none");
    private long notStored; // the sum of the adds that wait
    // end::state[]
    private List<Loop.Await<Void>> waiting = new ArrayList<>();
    private boolean storing;
    private int distance = 1; // in the ring of all nodes, to the one that is told next

    CounterNode() {
        // tag::handlers[]
        on(Add.class, m -> {
            notStored += m.delta();
            if (m.delta() != 0) store();
            return new AddOk();
        });
        on(Read.class, m -> new ReadOk(value()));
        // end::handlers[]
        on(Sums.class, (m, from) -> {
            learn(from, m);
            return new Sums(sums);
        });
        whenInitialised(() -> {
            known.put(id(), sums); // a node alone is its own next
            go(this::store); // of nothing: it finds what an earlier life has stored
            every(PERIOD, () -> go(() -> tell(next())));
        });
    }

    /** What a client reads; a variant asks the store first. */
    long value() {
        return sums.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns when all adds so far are in seq-kv. */
    void store() {
        Loop.Await<Void> stored = promise();
        waiting.add(stored);
        if (!storing) go(this::storeAll);
        storing = true;
        stored.get();
    }

    // tag::store[]
    private void storeAll() {
        while (!waiting.isEmpty()) {
            var group = waiting;
            waiting = new ArrayList<>();
            long delta = notStored;
            var write = Long.toHexString(random().nextLong()) + Long.toHexString(random().nextLong());
            own = retry(() -> tryToStore(delta, write));
            notStored -= delta;
            sums.put(id(), own.sum());
            group.forEach(stored -> stored.complete(null));
        }
        storing = false;
    }
    // end::store[]

    // tag::cas[]
    private Share tryToStore(long delta, String write) {
        var next = new Share(own.sum() + delta, write);
        if (kv.casOrCreate(id(), own, next)) return next;
        own = kv.read(id()).orElseThrow(); // up to date: the last one to write this key was this node
        if (own.write().equals(write)) return own; // by an attempt whose answer did not come
        throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "an earlier life of this node has written " + own);
    }
    // end::cas[]

    // tag::tell[]
    /** The next node in the ring, in the next turn the one after it, and so on. What one hears it passes on. */
    private String next() {
        var next = nodes().get((nodes().indexOf(id()) + distance) % nodes().size());
        distance = distance < peers().size() ? distance + 1 : 1;
        return next;
    }

    void tell(String peer) {
        if (sums.equals(known.get(peer))) return;
        try {
            learn(peer, rpc(peer, new Sums(sums)));
        } catch (RpcError e) {
            // A later turn is the next try.
        }
    }

    private void learn(String peer, Sums told) {
        known.put(peer, told.byNode());
        told.byNode().forEach((node, sum) -> sums.merge(node, sum, Math::max));
    }
    // end::tell[]

    void main() {
        serve();
    }
}
