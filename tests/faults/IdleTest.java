package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that have nothing to tell each other are silent. (The hardened ones of 3c to 3e: {@link RecoveryTest}.) */
final class IdleTest extends ScriptedCluster {
    /** One value a node, and then a minute in which they spread. */
    private void begin() {
        for (int i = 0; i < cluster.nodeIds().size(); i++)
            client.store(cluster.nodeIds().get(i), i + 1);
        cluster.runFor(Duration.ofMinutes(1));
        assertTrue(serverMessages() > 0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3c",
                "4-hardened",
                "4-in-memory",
                "5b",
                "5c",
                "5c-owners",
                "5c-hardened",
                "5c-majority",
                "6b-hardened",
                "6c-hardened"
            })
    void nodesAreSilent(String stage) {
        play(stage, 5, Duration.ofMillis(100), () -> {
            begin();
            long before = serverMessages();
            cluster.runFor(Duration.ofMinutes(10));
            assertEquals(before, serverMessages());
        });
    }

    /** As one does that polls an empty log, and commits how far it is. */
    @ParameterizedTest
    @ValueSource(strings = {"5c-hardened", "5c-majority"})
    void whoCommitsTheSameOffsetAgainTellsNothingNew(String answer) {
        play(answer, 5, Duration.ofMillis(100), () -> {
            begin();
            long before = serverMessages();
            for (int i = 0; i < 100; i++) {
                client.commit("n1", 1);
                cluster.runFor(Duration.ofMillis(100));
            }
            assertEquals(before, serverMessages());
        });
    }
}
