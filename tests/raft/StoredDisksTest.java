package raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import node.Node;
import node.Request;
import node.RpcError;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sim.Cluster;
import sim.Simulator;
import tools.jackson.databind.JsonNode;

/** The write-ahead logs in {@code disks} have format 1. Real nodes wrote them, each with a snapshot and later entries. */
class StoredDisksTest {
    record Read(String key) implements Request<ReadOk> {}

    record ReadOk(JsonNode value) {}

    record AddMember(String node) implements Request<AddMemberOk> {}

    record AddMemberOk() {}

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private Cluster<Node> open(String code, int size, String disk) throws IOException, SourceProblem {
        Cluster<Node> cluster =
                simulator.cluster(size, NodeSource.read(Path.of(code)).load());
        String file = Files.readString(Path.of("tests/raft/disks", disk + ".wal"));
        cluster.nodeIds().forEach(node -> ServiceCluster.restartWith(cluster, node, file));
        cluster.runFor(Duration.ofSeconds(3));
        return cluster;
    }

    @Test
    void aStoreKeepsAllItsKeys() throws IOException, SourceProblem {
        var raft = new RaftCluster(open("challenges/8d.java", 1, "8d"));

        assertEquals(102, raft.read("n0", 0));
        assertEquals(46, raft.read("n0", 1));
        assertEquals("{\"members\":[\"x\"],\"removed\":[]}", keyNamedLikeTheMembers(raft.cluster()));
    }

    @Test
    void stage8eKeepsItsMembers() throws IOException, SourceProblem {
        Cluster<Node> cluster = open("challenges/8e.java", 3, "8e");

        RpcError refusal =
                assertThrows(RpcError.class, () -> cluster.client("n0").call(new AddMember("n2")));

        assertTrue(refusal.getMessage().contains("n2 was removed"), refusal.getMessage());
        assertEquals(49, new RaftCluster(cluster).read("n1", 1));
        assertEquals("7", keyNamedLikeTheMembers(cluster));
    }

    private static String keyNamedLikeTheMembers(Cluster<Node> cluster) {
        return cluster.client("n0").call(new Read("raft configuration")).value().toString();
    }

    @ParameterizedTest
    @CsvSource({"service", "group"})
    void aStateMachineGoesOnAndWritesTheNewFormat(String kind) throws IOException, SourceProblem {
        Cluster<Node> cluster = open("tests/raft/nodes/total-" + kind + ".java", 1, kind);
        for (int i = 0; i < 60; i++) {
            cluster.client("n0").call(new ReplicatedStateTest.Plus(1));
        }
        cluster.restart("n0");
        cluster.runFor(Duration.ofSeconds(3));

        assertEquals(
                164, cluster.client("n0").call(new ReplicatedStateTest.Plus(0)).sum());
        String file = new String(cluster.files("n0").get("raft.wal"), StandardCharsets.US_ASCII);
        assertTrue(file.startsWith("write-ahead log, format 2\n"), file);
    }
}
