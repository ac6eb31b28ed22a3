package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.SourceProblem;
import java.time.Duration;
import node.Node;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sim.Cluster;
import sim.Simulator;

/** Nodes that have nothing to tell each other are silent. (The hardened ones of 3c to 3e: {@link RecoveryTest}.) */
final class IdleTest {
    @AutoClose
    private final Simulator simulator = new Simulator(1);

    /** One value a node, and then a minute in which they spread. */
    private static void begin(Cluster<Node> cluster, StageClient client) {
        for (int i = 0; i < cluster.nodeIds().size(); i++)
            client.store(cluster.nodeIds().get(i), i + 1);
        cluster.runFor(Duration.ofMinutes(1));
        assertTrue(cluster.engine().network().traffic().servers() > 0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3c",
                "4-hardened",
                "4-in-memory",
                "5b",
                "5c-hardened",
                "5c-majority",
                "6b-hardened",
                "6c-hardened"
            })
    void nodesAreSilent(String stage) throws SourceProblem {
        var cluster = simulator.latency(Duration.ofMillis(100)).cluster(5, Solutions.load(stage));
        var client = StageClient.connect(cluster, stage);
        cluster.execute(() -> {
            begin(cluster, client);
            long before = cluster.engine().network().traffic().servers();
            cluster.runFor(Duration.ofMinutes(10));
            assertEquals(before, cluster.engine().network().traffic().servers());
        });
    }

    /** As one does that polls an empty log, and commits how far it is. */
    @ParameterizedTest
    @ValueSource(strings = {"5c-hardened", "5c-majority"})
    void whoCommitsTheSameOffsetAgainTellsNothingNew(String answer) throws SourceProblem {
        var cluster = simulator.latency(Duration.ofMillis(100)).cluster(5, Solutions.load(answer));
        var client = StageClient.connect(cluster, answer);
        cluster.execute(() -> {
            begin(cluster, client);
            long before = cluster.engine().network().traffic().servers();
            for (int i = 0; i < 100; i++) {
                client.commit("n1", 1);
                cluster.runFor(Duration.ofMillis(100));
            }
            assertEquals(before, cluster.engine().network().traffic().servers());
        });
    }
}
