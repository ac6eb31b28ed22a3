package raft;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import node.Disk;
import node.Node;
import node.Request;
import org.junit.jupiter.api.function.Executable;
import sim.Cluster;
import sim.SimulationFailure;
import sim.Simulator;
import sim.fault.NodeSelector;

/** Simulated replicas of {@code nodes/notes-service.java}, whose code a test can change. */
final class ServiceCluster {
    record Add(String text) implements Request<AddOk> {}

    record AddOk(long id) {}

    record Time() implements Request<TimeOk> {}

    record TimeOk(Instant time) {}

    record Tags() implements Request<TagsOk> {}

    record TagsOk(List<String> tags) {}

    private static final String FILE = "raft.wal";
    private static final NodeSource SOURCE = read();
    private static final Nodes ORIGINAL = load(SOURCE);

    private final Cluster<Node> cluster;

    /** What a node runs from its next start on. */
    private Nodes code = ORIGINAL;

    ServiceCluster(Simulator simulator, int size) {
        cluster = simulator.cluster(size, () -> code.get());
    }

    private static NodeSource read() {
        try {
            return NodeSource.read(Path.of("tests/raft/nodes/notes-service.java"));
        } catch (SourceProblem e) {
            throw new AssertionError(e);
        }
    }

    private static Nodes load(NodeSource source) {
        try {
            return source.load();
        } catch (SourceProblem e) {
            throw new AssertionError(e);
        }
    }

    Cluster<Node> cluster() {
        return cluster;
    }

    /** @param edits pairs of a text in the original source and its replacement */
    void changeCode(String... edits) {
        String text = SOURCE.text();
        for (int i = 0; i < edits.length; i += 2) {
            String edited = text.replace(edits[i], edits[i + 1]);
            assertNotEquals(text, edited, edits[i]);
            text = edited;
        }
        code = edits.length == 0 ? ORIGINAL : load(new NodeSource(SOURCE.file(), text));
    }

    String leader() {
        NodeSelector leaders = NodeSelector.labelled("role", "leader");
        cluster.runUntil(() -> cluster.select(leaders).size() == 1, ofSeconds(10));
        return cluster.select(leaders).getFirst();
    }

    List<String> followers() {
        String leader = leader();
        return cluster.nodeIds().stream().filter(id -> !id.equals(leader)).toList();
    }

    long add(String node, String text) {
        return cluster.client(node).call(new Add(text)).id();
    }

    void addMany(int count, String text) {
        String leader = leader();
        for (int i = 0; i < count; i++) {
            add(leader, text + i);
        }
    }

    void restartAll() {
        cluster.powerLoss();
        cluster.nodeIds().forEach(cluster::restart);
    }

    String file(String node) {
        return new String(cluster.files(node).get(FILE), StandardCharsets.US_ASCII);
    }

    /** Restarts a node with another write-ahead log. */
    static void restartWith(Cluster<Node> cluster, String node, String file) {
        var disk = new Disk(cluster.node(node));
        cluster.execute(() -> {
            disk.replace(FILE, file.getBytes(StandardCharsets.US_ASCII));
            disk.sync();
        });
        cluster.restart(node);
    }

    static void assertStops(String message, Executable steps) {
        String summary = assertThrows(SimulationFailure.class, steps).summary();
        assertTrue(summary.contains(message), summary);
    }
}
