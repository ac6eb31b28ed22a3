package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import bench.source.SourceProblem;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import node.Node;
import sim.Cluster;
import sim.PendingReply;
import sim.Simulator;

/** Follows one request through a solution, and makes a table of the nodes' fields after each step. */
final class WorkedExamples {
    private final Cluster<Node> cluster;
    private final Supplier<List<String>> cells;
    private final Duration start;
    private final List<List<String>> rows = new ArrayList<>();

    private WorkedExamples(Cluster<Node> cluster, List<String> header, Supplier<List<String>> cells) {
        this.cluster = cluster;
        this.cells = cells;
        this.start = cluster.elapsed();
        rows.add(header);
    }

    /** Stage 8b: a new leader needs a follower that is behind. */
    static List<List<String>> write() throws SourceProblem {
        try (var simulator = new Simulator(1)) {
            Cluster<Node> cluster = simulator.latency(ofMillis(5)).cluster(3, Costs.load("8b"));
            elect(cluster, "n0");
            cluster.runFor(ofMillis(75));
            cluster.network().isolate("n2");
            cluster.client("n0").call(new Raft.Write(0, 5));
            cluster.network().heal();
            cluster.network().isolate("n0");
            elect(cluster, "n1");

            Node leader = cluster.node("n1");
            Node follower = cluster.node("n2");
            Object progress = map(leader, "followers").get("n2");
            var table = new WorkedExamples(
                    cluster,
                    List.of("step", "ms", "n1's log", "n2's log", "next index", "match index", "commit index"),
                    () -> List.of(
                            String.join(" ", terms(leader)),
                            String.join(" ", terms(follower)),
                            field(progress, "nextIndex").toString(),
                            field(progress, "matchIndex").toString(),
                            field(leader, "commitIndex").toString()));
            table.addRow("n1 wins term 2, and appends a no-op");
            PendingReply<?> reply = cluster.client("n1").send(new Raft.Write(0, 7));
            table.addRowWhen("n1 appends the write of 7", () -> terms(leader).size() == 4);
            table.addRowWhen(
                    "n1 receives a refusal", () -> field(progress, "nextIndex").equals(2L));
            table.addRowWhen("n2 stores three entries", () -> terms(follower).size() == 4);
            table.addRowWhen("n1 commits, and replies", reply::isDone);
            reply.await();
            return table.rows;
        }
    }

    private static void elect(Cluster<Node> cluster, String node) {
        cluster.fireTimer(node, "electionTimer");
        cluster.runUntil(() -> node.equals(field(cluster.node(node), "leader")), ofSeconds(1));
    }

    private static List<String> terms(Node node) {
        List<?> entries = (List<?>) field(field(node, "log"), "entries");
        return entries.stream().map(entry -> field(entry, "term").toString()).toList();
    }

    /** Stage 9c: a transaction on two shards. */
    static List<List<String>> transaction() throws SourceProblem {
        return Costs.inCluster(Costs.load("9c"), 9, 1, cluster -> {
            var shards = new Shards(cluster);
            shards.findLeadersFrom("n6");
            cluster.client("n6").call(new Shards.Txn(List.of(Shards.Step.append(0, 3))));
            cluster.client("n6").call(new Shards.Txn(List.of(Shards.Step.append(1, 4))));

            Object primary = map(cluster.node(shards.leaderOf(0)), "shards").get(0);
            Object other = map(cluster.node(shards.leaderOf(1)), "shards").get(1);
            var table = new WorkedExamples(
                    cluster,
                    List.of("step", "ms", "key 0", "decision in shard 0", "key 1", "decision in shard 1"),
                    () -> List.of(key(primary), decision(primary), key(other), decision(other)));
            PendingReply<?> reply = cluster.client("n6")
                    .send(new Shards.Txn(List.of(Shards.Step.append(0, 7), Shards.Step.append(1, 7))));
            table.addRow("The client sends the transaction");
            table.addRowWhen("Shard 0 votes yes", () -> isLocked(primary));
            table.addRowWhen("Shard 1 votes yes", () -> isLocked(other));
            table.addRowWhen("Shard 0 decides", () -> !isLocked(primary));
            table.addRowWhen("The client gets its reply", reply::isDone);
            table.addRowWhen("Shard 1 follows", () -> !isLocked(other));
            reply.await();
            return table.rows;
        });
    }

    private static boolean isLocked(Object shard) {
        return !map(shard, "prepared").isEmpty();
    }

    private static String key(Object shard) {
        return onlyValue(map(field(shard, "store"), "values")) + (isLocked(shard) ? ", locked" : "");
    }

    private static String decision(Object shard) {
        return onlyValue(map(shard, "decisions"));
    }

    private static String onlyValue(Map<?, ?> map) {
        return map.values().stream().findFirst().map(Object::toString).orElse("-");
    }

    private void addRowWhen(String step, BooleanSupplier hasHappened) {
        cluster.runUntil(hasHappened, ofSeconds(1));
        addRow(step);
    }

    private void addRow(String step) {
        long millis = cluster.elapsed().minus(start).toMillis();
        var row = new ArrayList<>(List.of(rows.size() + ". " + step, String.valueOf(millis)));
        row.addAll(cells.get());
        rows.add(row);
    }

    private static Map<?, ?> map(Object owner, String name) {
        return (Map<?, ?>) field(owner, name);
    }

    /** The solutions are compiled at run time, so their types cannot be named here. */
    private static Object field(Object owner, String name) {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    return valueOf(field, owner);
                }
            }
        }
        throw new IllegalStateException(owner.getClass().getName() + " has no field " + name);
    }

    private static Object valueOf(Field field, Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }
}
