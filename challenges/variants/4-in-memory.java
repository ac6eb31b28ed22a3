///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES parts/CounterNode.java
//MAIN InMemoryNode

// idea: G-counter in memory, with gossip
// source: state-based counters: Shapiro, Preguiça, Baquero, Zawirski, 2011
// passes: 4
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import node.Request;
import node.RpcError;

/**
 * The counter without a store. Each life of a node has a sum, which only grows, and of two the greater one counts. A
 * node tells one other once a PERIOD, unless that one has shown to know it all: so a message and its answer hold any number of
 * adds, and where nothing is added nothing is sent. One that begins anew asks everybody in its turn.
 *
 * <p>Every operation is answered at once, also during a cut. What an acknowledgement means: the add is in this node's memory,
 * and lost with it if the node ends before another has heard of it. 4.java's meaning is that seq-kv has it, and costs more.
 */
final class InMemoryNode extends CounterNode {
    /** What a node knows. The answer is the same of the other one. */
    record Sums(Map<String, Long> byLife) implements Request<Sums> {}

    /** A node tells one other in that time: the longer, the fewer messages, and the older the sums that a client reads. */
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final Map<String, Long> sums = new TreeMap<>(); // by life of a node
    private final Map<String, Map<String, Long>> known = new TreeMap<>(); // the sums that each node last told
    private String life; // a node that begins anew must not be taken for one that has forgotten its adds
    private int distance = 1; // in the ring of all nodes, to the one that is told next

    InMemoryNode() {
        on(Sums.class, (m, from) -> {
            learn(from, m);
            return new Sums(sums);
        });
        whenInitialised(() -> {
            life = id() + "-" + Long.toHexString(random().nextLong());
            known.put(id(), sums); // a node alone is its own next
            every(PERIOD, () -> go(() -> tell(next())));
        });
    }

    @Override
    void add(long delta) {
        sums.merge(life, delta, Long::sum);
    }

    @Override
    long value() {
        return total(sums);
    }

    private String next() {
        var next = nodes().get((nodes().indexOf(id()) + distance) % nodes().size());
        distance = distance < peers().size() ? distance + 1 : 1;
        return next;
    }

    private void tell(String peer) {
        if (sums.equals(known.get(peer))) return;
        try {
            learn(peer, rpc(peer, new Sums(sums)));
        } catch (RpcError e) {
            // A later turn is the next try.
        }
    }

    private void learn(String peer, Sums told) {
        known.put(peer, told.byLife());
        told.byLife().forEach((life, sum) -> sums.merge(life, sum, Math::max));
    }

    void main() {
        serve();
    }
}
