package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.SourceProblem;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that have nothing to tell each other are silent. (The hardened ones of 3c to 3e: {@link RecoveryTest}.) */
final class IdleTest {
    private static final String OPTIONS = "--node-count 5 --latency 100";

    /** One value a node, and then a minute in which they spread. */
    private static void begin(Cluster cluster) {
        cluster.beginAll();
        for (int i = 0; i < cluster.ids.size(); i++) cluster.tell(cluster.ids.get(i), i + 1);
        cluster.client.sleep(Duration.ofMinutes(1));
        assertTrue(cluster.serverMessages() > 0);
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
        var cluster = new Cluster(stage, OPTIONS, 1);
        cluster.lab.run(() -> {
            begin(cluster);
            long before = cluster.serverMessages();
            cluster.client.sleep(Duration.ofMinutes(10));
            assertEquals(before, cluster.serverMessages());
        });
    }

    /** As one does that polls an empty log, and commits how far it is. */
    @ParameterizedTest
    @ValueSource(strings = {"5c-hardened", "5c-majority"})
    void whoCommitsTheSameOffsetAgainTellsNothingNew(String answer) throws SourceProblem {
        var cluster = new Cluster(answer, OPTIONS, 1);
        cluster.lab.run(() -> {
            begin(cluster);
            long before = cluster.serverMessages();
            for (int i = 0; i < 100; i++) {
                cluster.commit("n1", 1);
                cluster.client.sleep(Duration.ofMillis(100));
            }
            assertEquals(before, cluster.serverMessages());
        });
    }
}
