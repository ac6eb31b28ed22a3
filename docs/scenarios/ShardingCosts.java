package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static scenarios.Costs.inCluster;
import static scenarios.Costs.load;

import bench.source.Nodes;
import bench.source.SourceProblem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import node.Node;
import node.Request;
import sim.Cluster;
import sim.Load;
import sim.fault.NodeSelector;
import sim.load.LoadResult;
import tools.jackson.databind.node.IntNode;

/** Measures the trade-offs of chapters 9a to 9c. The chapters describe the methods. */
final class ShardingCosts {
    private static final int NODES = 9;
    private static final int PUT_RATE = 50;
    private static final int TXN_RATE = 200;
    private static final Duration LOAD_LENGTH = ofSeconds(10);
    private static final int REQUESTS = 300;

    private enum Move {
        NONE,
        UNDISTURBED,
        MOVER_CRASHES
    }

    private ShardingCosts() {}

    static List<List<String>> groups() throws SourceProblem {
        return List.of(
                List.of(
                        "design",
                        "server messages per put",
                        "1 down",
                        "2 down",
                        "3 down",
                        "4 down",
                        "5 down",
                        "6 down"),
                groupsRow("One group of nine", load("variants/9a-one-group")),
                groupsRow("Three groups of three", load("9a")));
    }

    private static List<String> groupsRow(String design, Nodes nodes) {
        LoadResult load = inCluster(
                nodes,
                NODES,
                1,
                cluster -> underLoad(cluster, "n0", PUT_RATE, i -> new Shards.Put(Integer.toString(i), "x")));
        var row = new ArrayList<>(List.of(design, perRequest(load.serverMessages(), load.requests())));
        IntStream.rangeClosed(1, 6).forEach(down -> row.add(percentServed(nodes, down) + "%"));
        return row;
    }

    /** Tries every set of this many nodes. The bits of a number say which nodes are in a set. */
    private static long percentServed(Nodes nodes, int down) {
        return Math.round(IntStream.range(0, 1 << NODES)
                .filter(set -> Integer.bitCount(set) == down)
                .mapToDouble(set -> inCluster(nodes, NODES, set, cluster -> percentServedWithout(set, cluster)))
                .average()
                .orElseThrow());
    }

    private static double percentServedWithout(int set, Cluster<Node> cluster) {
        IntStream.range(0, NODES).filter(node -> (set >> node & 1) == 1).forEach(node -> cluster.crash("n" + node));
        cluster.runFor(ofSeconds(2));
        var client = cluster.client(cluster.nodes().getFirst().id());
        var puts = Stream.of("0", "1", "2")
                .map(key -> client.send(new Shards.Put(key, "x")))
                .toList();
        return 100.0 * puts.stream().filter(Shards::succeeds).count() / puts.size();
    }

    static List<List<String>> moves() throws SourceProblem {
        Nodes nodes = load("9b");
        return List.of(
                List.of("event", "a key of shard 0 (ms)", "another key of the source group (ms)"),
                moveRow("No move", nodes, Move.NONE),
                moveRow("Shard 0 moves", nodes, Move.UNDISTURBED),
                moveRow("Shard 0 moves, and the mover crashes after the freeze", nodes, Move.MOVER_CRASHES));
    }

    private static List<String> moveRow(String event, Nodes nodes, Move move) {
        var row = new ArrayList<>(List.of(event));
        for (String key : List.of("0", "3")) {
            row.add(Costs.medianAndRange(nodes, NODES, cluster -> longestGapMillis(cluster, key, move)));
        }
        return row;
    }

    private static long longestGapMillis(Cluster<Node> cluster, String key, Move move) {
        var shards = new Shards(cluster);
        shards.findLeadersFrom("n8");
        String mover = shards.leaderOf(0);
        if (move != Move.NONE) {
            cluster.client("n8").send(new Shards.MoveShard(0, 1));
        }
        return Costs.longestGapMillis(cluster, 30, () -> cluster.client("n8").send(new Shards.Put(key, "x")), () -> {
            if (move == Move.MOVER_CRASHES
                    && cluster.isRunning(mover)
                    && shards.heldBy(0).contains("frozen")) {
                cluster.crash(mover);
            }
        });
    }

    static List<List<String>> transactions() throws SourceProblem {
        Nodes sharded = load("9c");
        return List.of(
                List.of("design", "median latency (ms)", "server messages per txn", "commits under load"),
                transactionRow("6c, three nodes", load("6c"), 3, "w", List.of(0, 1, 2)),
                transactionRow(
                        "`8b-transactions`, three nodes", load("variants/8b-transactions"), 3, "w", List.of(0, 1, 2)),
                transactionRow("9c, one shard", sharded, NODES, "append", List.of(0, 6, 12)),
                transactionRow("9c, two shards", sharded, NODES, "append", List.of(0, 1, 6)),
                transactionRow("9c, three shards", sharded, NODES, "append", List.of(0, 1, 2)),
                transactionRow(
                        "`9c-parallel`, three shards",
                        load("variants/9c-parallel"),
                        NODES,
                        "append",
                        List.of(0, 1, 2)));
    }

    private static List<String> transactionRow(String design, Nodes nodes, int size, String kind, List<Integer> keys) {
        IntFunction<Shards.Txn> txn = value -> new Shards.Txn(keys.stream()
                .map(key -> new Shards.Step(kind, key, IntNode.valueOf(value)))
                .toList());
        Duration interval = ofMillis(190);
        return inCluster(nodes, size, 1, cluster -> {
            List<String> leaders = cluster.select(NodeSelector.labelled("role", "leader"));
            String server = cluster.nodeIds().stream()
                    .filter(id -> !leaders.contains(id))
                    .findFirst()
                    .orElseThrow();
            long before = serverMessages(cluster);
            cluster.runFor(interval.multipliedBy(REQUESTS));
            long idleMessages = serverMessages(cluster) - before;

            before = serverMessages(cluster);
            long[] waits = IntStream.range(0, REQUESTS)
                    .mapToLong(i -> timeAlone(cluster, server, txn.apply(i), interval))
                    .sorted()
                    .toArray();
            long messages = serverMessages(cluster) - before - idleMessages;

            LoadResult contended = underLoad(cluster, server, TXN_RATE, txn);
            return List.of(
                    design,
                    String.valueOf(waits[REQUESTS / 2]),
                    perRequest(messages, REQUESTS),
                    Math.round(100.0 * contended.successes() / contended.requests()) + "%");
        });
    }

    /** Returns the milliseconds that a transaction takes, and lets the rest of the interval pass. */
    private static long timeAlone(Cluster<Node> cluster, String server, Shards.Txn txn, Duration interval) {
        Duration start = cluster.elapsed();
        cluster.client(server).call(txn);
        Duration wait = cluster.elapsed().minus(start);
        cluster.runFor(interval.minus(wait));
        return wait.toMillis();
    }

    private static LoadResult underLoad(
            Cluster<Node> cluster, String server, int rate, IntFunction<? extends Request<?>> source) {
        Load load = cluster.startLoad(List.of(server), rate, source);
        cluster.runFor(LOAD_LENGTH);
        return load.stop();
    }

    private static long serverMessages(Cluster<Node> cluster) {
        return cluster.engine().network().traffic().servers();
    }

    private static String perRequest(long messages, int requests) {
        return String.format(Locale.ROOT, "%.1f", (double) messages / requests);
    }
}
