package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.SourceProblem;
import java.time.Duration;
import java.util.ArrayDeque;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stage 6 saves messages by waiting where there is little to tell. This is how long. (What it saves: score.TargetsTest.) */
final class PaceTest {
    private record Written(int key, double atMillis) {}

    @ParameterizedTest(name = "{0}: {1} writes, and {2} ms of rest")
    @CsvSource(delimiter = '|', textBlock = """
        # answer    | writes | rest | least | most
        6b-hardened | 10     | 0    | 50    | 120
        6b-hardened | 1      | 10   | 400   | 600
        6b-hardened | 1      | 200  | 1700  | 2010
        6c-hardened | 10     | 0    | 50    | 120
        6c-hardened | 1      | 10   | 400   | 600
        6c-hardened | 1      | 200  | 1700  | 2010
        """)
    void theOldestWriteThatAPeerLacksFollowsTheLoad(
            String answer, int writes, int restMillis, int leastMillis, int mostMillis) throws SourceProblem {
        var cluster = new Cluster(answer, "--node-count 2", 1);
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(Duration.ofSeconds(1));
            var unseen = new ArrayDeque<Written>();
            double oldestMillis = 0;
            for (int key = 1; key <= 100; key++) {
                for (int i = 0; i < writes; i++) cluster.write("n0", key, i);
                unseen.add(new Written(key, cluster.lab.millis()));
                cluster.client.sleep(Duration.ofMillis(restMillis));
                while (!unseen.isEmpty() && cluster.read("n1", unseen.peek().key()) != null) unseen.remove();
                if (!unseen.isEmpty())
                    oldestMillis = Math.max(
                            oldestMillis, cluster.lab.millis() - unseen.peek().atMillis());
            }
            assertTrue(leastMillis <= oldestMillis && oldestMillis <= mostMillis, oldestMillis + " ms");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"6b-hardened", "6c-hardened"})
    void aWriteAfterASilenceWaitsAPeriodForEachPeer(String answer) throws SourceProblem {
        var cluster = new Cluster(answer, "--node-count 5", 1);
        cluster.lab.run(() -> {
            cluster.beginAll();
            for (int key = 1; key <= 5; key++) {
                cluster.client.sleep(Duration.ofMillis(5_030));
                cluster.write("n0", key, 1);
                cluster.client.sleep(Duration.ofMillis(410));
                for (var id : cluster.ids) assertEquals(1, cluster.read(id, key), id);
            }
        });
    }

    /** As processes on two cores, forty-nine nodes that all told each other at once answered their clients no more. */
    @ParameterizedTest
    @ValueSource(strings = {"6b-hardened", "6c-hardened"})
    void manyNodesThatHaveJustBegunDoNotAllTellEachOtherAtOnce(String answer) throws SourceProblem {
        var cluster = new Cluster(answer, "--node-count 21", 1);
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(Duration.ofMillis(200));
            long before = cluster.serverMessages();
            cluster.write("n0", 1, 1);
            cluster.client.sleep(Duration.ofSeconds(1));
            long sent = cluster.serverMessages() - before;
            assertTrue(sent <= 2 * 10 * 21, sent + " messages: more than one a period and node, and its answer");
        });
    }
}
