package faults;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How soon 5c shows a message, where all of nine nodes are busy. */
final class StablePrefixTest extends ScriptedCluster {
    private static final int MESSAGES = 900;

    /** Two exchanges: of a period each, or of a round trip where that is longer, and the way of the last one's word. */
    @ParameterizedTest
    @CsvSource({"1, 145", "50, 255"})
    void nineOfTenMessagesAreShownAfterTwoExchanges(int latencyMillis, int afterMillis) {
        var shown = new ArrayList<Long>();
        play("5c-hardened", 9, Duration.ofMillis(latencyMillis), () -> {
            cluster.runFor(Duration.ofSeconds(1));
            for (int i = 0; i < MESSAGES; i++) {
                int msg = i;
                client.go(() -> {
                    long offset = client.append(cluster.nodeIds().get(msg % 9), msg);
                    client.sleep(Duration.ofMillis(afterMillis));
                    if (!client.poll("n8", offset).isEmpty()) shown.add(offset);
                });
                cluster.runFor(Duration.ofMillis(3));
            }
            cluster.runFor(Duration.ofSeconds(1));
        });
        assertTrue(shown.size() >= MESSAGES * 9 / 10, shown.size() + " of " + MESSAGES);
    }
}
