package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.SourceProblem;
import java.time.Duration;
import java.util.ArrayDeque;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sim.Simulator;

/** Stage 6 saves messages by waiting where there is little to tell. This is how long. (What it saves: score.TargetsTest.) */
final class PaceTest {
    private record Written(int key, double atMillis) {}

    @AutoClose
    private final Simulator simulator = new Simulator(1);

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
        var cluster = simulator.cluster(2, Solutions.load(answer));
        var client = StageClient.connect(cluster, answer);
        cluster.execute(() -> {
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
    void aWriteAfterASilenceWaitsAPeriodForEachPeer(String answer) throws SourceProblem {
        var cluster = simulator.cluster(5, Solutions.load(answer));
        var client = StageClient.connect(cluster, answer);
        cluster.execute(() -> {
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
    void manyNodesThatHaveJustBegunDoNotAllTellEachOtherAtOnce(String answer) throws SourceProblem {
        var cluster = simulator.cluster(21, Solutions.load(answer));
        var client = StageClient.connect(cluster, answer);
        cluster.execute(() -> {
            cluster.runFor(Duration.ofMillis(200));
            long before = cluster.engine().network().traffic().servers();
            client.write("n0", 1, 1);
            cluster.runFor(Duration.ofSeconds(1));
            long sent = cluster.engine().network().traffic().servers() - before;
            assertTrue(sent <= 2 * 10 * 21, sent + " messages: more than one a period and node, and its answer");
        });
    }
}
