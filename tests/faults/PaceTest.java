package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stage 6 saves messages by waiting where there is little to tell. This is how long. (What it saves: score.TargetsTest.) */
final class PaceTest extends ScriptedCluster {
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
            String answer, int writes, int restMillis, int leastMillis, int mostMillis) {
        play(answer, 2, () -> {
            cluster.runFor(Duration.ofSeconds(1));
            var unseen = new ArrayDeque<Written>();
            double oldestMillis = 0;
            for (int key = 1; key <= 100; key++) {
                for (int i = 0; i < writes; i++) client.write("n0", key, i);
                unseen.add(new Written(key, cluster.elapsed().toNanos() / 1e6));
                cluster.runFor(Duration.ofMillis(restMillis));
                while (!unseen.isEmpty() && client.read("n1", unseen.peek().key()) != null) unseen.remove();
                if (!unseen.isEmpty())
                    oldestMillis = Math.max(
                            oldestMillis,
                            cluster.elapsed().toNanos() / 1e6 - unseen.peek().atMillis());
            }
            assertTrue(leastMillis <= oldestMillis && oldestMillis <= mostMillis, oldestMillis + " ms");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"6b-hardened", "6c-hardened"})
    void aWriteAfterASilenceWaitsAPeriodForEachPeer(String answer) {
        play(answer, 5, () -> {
            for (int key = 1; key <= 5; key++) {
                cluster.runFor(Duration.ofMillis(5_030));
                client.write("n0", key, 1);
                cluster.runFor(Duration.ofMillis(410));
                for (var id : cluster.nodeIds()) assertEquals(1, client.read(id, key), id);
            }
        });
    }

    /** As processes on two cores, forty-nine nodes that all told each other at once answered their clients no more. */
    @ParameterizedTest
    @ValueSource(strings = {"6b-hardened", "6c-hardened"})
    void manyNodesThatHaveJustBegunDoNotAllTellEachOtherAtOnce(String answer) {
        play(answer, 21, () -> {
            cluster.runFor(Duration.ofMillis(200));
            long before = serverMessages();
            client.write("n0", 1, 1);
            cluster.runFor(Duration.ofSeconds(1));
            long sent = serverMessages() - before;
            assertTrue(sent <= 2 * 10 * 21, sent + " messages: more than one a period and node, and its answer");
        });
    }
}
