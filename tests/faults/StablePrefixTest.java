package faults;

import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.SourceProblem;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How soon 5c shows a message, where all of nine nodes are busy. */
final class StablePrefixTest {
    private static final int MESSAGES = 900;

    /** Two exchanges: of a period each, or of a round trip where that is longer, and the way of the last one's word. */
    @ParameterizedTest
    @CsvSource({"1, 145", "50, 255"})
    void nineOfTenMessagesAreShownAfterTwoExchanges(int latencyMillis, int afterMillis) throws SourceProblem {
        var cluster = new Cluster("5c-hardened", "--node-count 9 --latency " + latencyMillis, 1);
        var shown = new ArrayList<Long>();
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(Duration.ofSeconds(1));
            for (int i = 0; i < MESSAGES; i++) {
                int msg = i;
                cluster.client.go(() -> {
                    long offset = cluster.send(cluster.ids.get(msg % 9), msg);
                    cluster.client.sleep(Duration.ofMillis(afterMillis));
                    if (!cluster.poll("n8", offset).isEmpty()) shown.add(offset);
                });
                cluster.client.sleep(Duration.ofMillis(3));
            }
            cluster.client.sleep(Duration.ofSeconds(1));
        });
        assertTrue(shown.size() >= MESSAGES * 9 / 10, shown.size() + " of " + MESSAGES);
    }
}
