package scenarios;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.time.Duration.ofSeconds;

import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import node.Node;
import node.Request;
import sim.Cluster;
import sim.ClusterClient;
import sim.PendingReply;
import sim.fault.NodeSelector;

/** Measures the trade-offs of chapters 8b, 8d and 8e. The chapters describe the methods. */
final class RaftCosts {
    private static final int NODES = 3;
    private static final int WRITES = 1000;
    private static final int KEYS = 100;
    private static final int LARGE_STORE_BYTES = 100_000;
    private static final List<String> DISK_USE_HEADER =
            List.of("a snapshot", "largest file (kB)", "bytes written per write");

    private static final Duration CUT_LENGTH = ofSeconds(30);
    private static final int WRITES_PER_CUT = 200;

    private static final int WRITES_PER_CHANGE = 30;
    private static final Duration DOWNTIME = ofSeconds(2);
    private static final String NEW_NODE = "n0b";

    /** A write whose value can be long, unlike that of {@link Raft.Write}. */
    private record Write(int key, String value) implements Request<Raft.WriteOk> {}

    /** @param server a follower that stays a member, and receives all requests */
    private record Members(Cluster<Node> cluster, String leader, String server, String follower) {
        static Members of(Cluster<Node> cluster) {
            String leader =
                    cluster.select(NodeSelector.labelled("role", "leader")).getFirst();
            var followers = new ArrayList<>(cluster.nodeIds());
            followers.remove(leader);
            return new Members(cluster, leader, followers.getFirst(), followers.getLast());
        }

        PendingReply<?> write() {
            return cluster.client(server).send(new Raft.Write(1, 7));
        }

        PendingReply<?> add() {
            cluster.add(NEW_NODE);
            return cluster.client(server).send(new Raft.AddMember(NEW_NODE));
        }

        PendingReply<?> remove(String member) {
            return cluster.client(server).send(new Raft.RemoveMember(member));
        }
    }

    private RaftCosts() {}

    private static Nodes edited(String stage, String old, String replacement) throws SourceProblem {
        NodeSource solution = NodeSource.read(Costs.file(stage));
        if (!solution.text().contains(old)) {
            throw new IllegalStateException(stage + ".java does not contain " + old);
        }
        return new NodeSource(solution.file(), solution.text().replace(old, replacement)).load();
    }

    static List<List<String>> deafLeader() throws SourceProblem {
        return List.of(
                List.of("the leader", "longest wait for a write (ms)"),
                row("Never steps down", edited("8b", "resign();", ""), RaftCosts::gapWhileTheLeaderIsDeaf),
                row("Steps down", Costs.load("8b"), RaftCosts::gapWhileTheLeaderIsDeaf));
    }

    private static long gapWhileTheLeaderIsDeaf(Members members) {
        Cluster<Node> cluster = members.cluster;
        Duration end = cluster.elapsed().plus(CUT_LENGTH);
        cluster.network()
                .drop(message -> message.dest().equals(members.leader)
                        && cluster.elapsed().compareTo(end) < 0);
        return Costs.longestGapMillis(cluster, WRITES_PER_CUT, members::write, () -> {});
    }

    static List<List<String>> snapshots() throws SourceProblem {
        var rows = new ArrayList<>(List.of(DISK_USE_HEADER));
        for (int interval : List.of(2, 10, 50, 250)) {
            rows.add(diskUse("every " + interval + " entries", withFixedInterval(interval), _ -> {}));
        }
        rows.add(diskUse("never", Costs.load("8c"), _ -> {}));
        return rows;
    }

    static List<List<String>> snapshotsOfALargeStore() throws SourceProblem {
        Consumer<ClusterClient> fill = client -> client.call(new Write(KEYS, "x".repeat(LARGE_STORE_BYTES)));
        return List.of(
                DISK_USE_HEADER,
                diskUse("every 50 entries", withFixedInterval(50), fill),
                diskUse("by size (our solution)", Costs.load("8d"), fill));
    }

    private static Nodes withFixedInterval(int interval) throws SourceProblem {
        return edited("8d", "isIntervalOver && hasLogOutgrown(snapshot)", "lastApplied % " + interval + " == 0");
    }

    /** @param prepare runs before the measurement, with a client of the leader */
    private static List<String> diskUse(String label, Nodes nodes, Consumer<ClusterClient> prepare) {
        return Costs.inCluster(nodes, NODES, 1, cluster -> {
            prepare.accept(cluster.client(Members.of(cluster).leader()));
            return diskUse(label, cluster);
        });
    }

    /** Looks at the leader's file after each step. A file that does not begin with its old contents was rewritten. */
    private static List<String> diskUse(String label, Cluster<Node> cluster) {
        String leader = Members.of(cluster).leader();
        String before = fileOf(leader, cluster);
        long largest = 0;
        long written = 0;
        for (int i = 0; i < WRITES; i++) {
            PendingReply<?> reply = cluster.client(leader).send(new Raft.Write(i % KEYS, i));
            while (!reply.isDone()) {
                cluster.step();
                String now = fileOf(leader, cluster);
                written += now.startsWith(before) ? now.length() - before.length() : now.length();
                largest = Math.max(largest, now.length());
                before = now;
            }
            reply.await();
        }
        return List.of(label, String.valueOf(Math.round(largest / 1000.0)), String.valueOf(written / WRITES));
    }

    private static String fileOf(String node, Cluster<Node> cluster) {
        return new String(cluster.files(node).get("raft.wal"), ISO_8859_1);
    }

    static List<List<String>> membershipChanges() throws SourceProblem {
        Nodes nodes = Costs.load("8e");
        return List.of(
                List.of("event", "longest wait for a write (ms)"),
                row("No change", nodes, members -> longestGapMillis(members, () -> {})),
                row("A node is added", nodes, members -> gapDuring(members, members.add())),
                row("A follower is removed", nodes, members -> gapDuring(members, members.remove(members.follower))),
                row("The leader is removed", nodes, members -> gapDuring(members, members.remove(members.leader))),
                row(
                        "Add first: the leader of four members crashes",
                        nodes,
                        members -> gapAfter(members, members.add())),
                row(
                        "Remove first: the leader of two members crashes",
                        nodes,
                        members -> gapAfter(members, members.remove(members.follower))));
    }

    private static List<String> row(String event, Nodes nodes, Function<Members, Long> gap) {
        return List.of(event, Costs.medianAndRange(nodes, NODES, cluster -> gap.apply(Members.of(cluster))));
    }

    private static long gapDuring(Members members, PendingReply<?> change) {
        long gap = longestGapMillis(members, () -> {});
        change.await();
        return gap;
    }

    /** Completes the change, and then takes the leader down for {@link #DOWNTIME}. */
    private static long gapAfter(Members members, PendingReply<?> change) {
        change.await();
        Cluster<Node> cluster = members.cluster;
        Duration restartTime = cluster.elapsed().plus(DOWNTIME);
        cluster.crash(members.leader);
        return longestGapMillis(members, () -> {
            if (!cluster.isRunning(members.leader) && cluster.elapsed().compareTo(restartTime) >= 0) {
                cluster.restart(members.leader);
            }
        });
    }

    private static long longestGapMillis(Members members, Runnable afterEachStep) {
        return Costs.longestGapMillis(members.cluster, WRITES_PER_CHANGE, members::write, afterEachStep);
    }
}
