package sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import node.Node;
import sim.engine.Engine;
import sim.engine.Envelope;
import sim.engine.Latency;
import sim.event.Trace;
import sim.runtime.Randomness;
import sim.service.Services;

/**
 * Creates simulated clusters from a seed. The same seed and the same calls always give the same run.
 *
 * {@snippet :
 * try (var simulator = new Simulator(7)) {
 *     Cluster<BroadcastNode> cluster = simulator.cluster(3, BroadcastNode::new);
 *     cluster.network().isolate("n0");
 *     cluster.client("n0").call(new Broadcast(42));
 *     cluster.network().heal();
 *     cluster.runUntil(() -> cluster.node("n2").seen.contains(42L), ofSeconds(10));
 * }
 * }
 */
public final class Simulator implements AutoCloseable {
    private static final int MAX_NODES = 1_000;
    private static final Duration MAX_SERVICE_TIME = Duration.ofSeconds(1);

    private final long seed;
    private final Supplier<Trace> traces;
    private final RandomGenerator random;
    private final List<Cluster<?>> clusters = new ArrayList<>();
    private Latency latency = Latency.NONE;
    private Duration serviceTime = Duration.ZERO;

    /** Creates a simulator whose clusters record all events apart from changes of state. */
    public Simulator(long seed) {
        this(seed, Trace::withoutStates);
    }

    /** Creates a simulator whose clusters each get a trace from {@code traces}. */
    public Simulator(long seed, Supplier<Trace> traces) {
        this.seed = seed;
        this.traces = traces;
        this.random = new Randomness(seed).stream("test");
    }

    public long seed() {
        return seed;
    }

    /** Returns seeded randomness for the test's own choices. */
    public RandomGenerator random() {
        return random;
    }

    /**
     * Gives later clusters a constant latency between servers, rounded down to whole milliseconds as in Maelstrom. Every
     * message also takes 0.1 to 2 ms at random.
     */
    public Simulator latency(Duration constant) {
        return latency(new Latency(constant.toNanos() / 1e6, Latency.Distribution.CONSTANT));
    }

    /** Gives later clusters this latency between servers. */
    public Simulator latency(Latency newLatency) {
        latency = newLatency;
        return this;
    }

    /**
     * Limits the capacity of later clusters: each node and each store takes this long for a message, while the others
     * queue. The default is zero, for no limit.
     *
     * @throws IllegalArgumentException if the time is negative or above one second
     */
    public Simulator serviceTime(Duration perMessage) {
        if (perMessage.isNegative() || perMessage.compareTo(MAX_SERVICE_TIME) > 0) {
            throw new IllegalArgumentException("the service time must be between 0 and 1 s, but it is " + perMessage);
        }
        serviceTime = perMessage;
        return this;
    }

    /**
     * Starts and initialises the nodes n0, n1 and so on.
     *
     * @param factory creates a new node for every start and restart
     * @throws SimulationFailure if a node fails while it starts
     */
    public <N extends Node> Cluster<N> cluster(int size, Supplier<? extends N> factory) {
        requireValidSize(size);
        return clusterOf(
                IntStream.range(0, size).mapToObj(number -> "n" + number).toList(), _ -> factory.get());
    }

    /** As {@link #cluster}, for nodes with other names or of several kinds. The factory gets the node's id. */
    public <N extends Node> Cluster<N> clusterOf(List<String> ids, Function<String, ? extends N> factory) {
        requireValidSize(ids.size());
        requireValidIds(ids);
        var cluster = new Cluster<N>(new Engine.Config(seed, ids, serviceTime), latency, traces.get(), factory);
        clusters.add(cluster);
        cluster.start();
        return cluster;
    }

    private static void requireValidSize(int size) {
        if (size < 1 || size > MAX_NODES) {
            throw new IllegalArgumentException("a cluster has 1 to " + MAX_NODES + " nodes, not " + size);
        }
    }

    static void requireValidIds(List<String> ids) {
        if (Set.copyOf(ids).size() < ids.size()) {
            throw new IllegalArgumentException("two nodes have the same id in " + ids);
        }
        for (String id : ids) {
            if (Envelope.isClient(id) || Services.IDS.contains(id)) {
                throw new IllegalArgumentException("a node cannot be called \"" + id + "\": ids that begin with c are"
                        + " for clients, and " + Services.IDS + " are services. Choose another name");
            }
        }
    }

    /** Returns the clusters that this simulator has created, the oldest first. */
    public List<Cluster<?>> clusters() {
        return List.copyOf(clusters);
    }

    /** Ends all clusters. Their events and their nodes' state can still be read. */
    @Override
    public void close() {
        clusters.forEach(Cluster::close);
    }
}
