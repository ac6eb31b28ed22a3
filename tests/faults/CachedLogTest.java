package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import kv.Kv;
import node.Parallel;
import node.RpcError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testing.EditedSolution;

/** The solution of 5c keeps its promises under contention, and catches up cheaply. */
final class CachedLogTest extends StoredLogContract {
    private static final Duration LONGEST_DELAY = Duration.ofMillis(200);
    private static final int PAGE_SIZE = 50;
    private static final int CACHED_SLOTS = 10;

    CachedLogTest() {
        super("5c");
    }

    /** The old incarnation's claims are for slots 0 and 1. The new one takes slot 0 first. */
    @Test
    void aClaimThatArrivesAfterARestartNeverMovesAnAcknowledgedMessage() {
        play(() -> {
            var delay = cluster.network().delay(sent -> Kv.LIN.equals(sent.dest()), RETRIES);
            for (int message : List.of(5, 6)) {
                client.go(() -> assertThrows(RpcError.class, () -> client.append("n0", message)));
                cluster.runFor(MOMENT);
            }
            assertEquals(2, delay.matched().size());
            delay.cancel();
            cluster.restart("n0");
            assertEquals(0, client.append("n0", 7));
            assertEquals(List.of(7L), messages("n1", 0));

            cluster.runFor(RETRIES);

            assertEquals(2, client.append("n0", 8));
            cluster.nodeIds().forEach(node -> assertEquals(List.of(7L, 6L, 8L), messages(node, 0)));
        });
    }

    @ParameterizedTest(name = "{0} and {1} clients, cut off: {2}")
    @CsvSource({"1, 1, false", "16, 1, false", "16, 16, false", "1, 1, true", "16, 1, true", "16, 16, true"})
    void twoNodesThatCompeteWithoutAPauseBothServe(int clientsOfN0, int clientsOfN1, boolean isCutOff) {
        play("5c", 2, LONGEST_DELAY, () -> {
            if (isCutOff) {
                cluster.network().isolate("n0");
            }
            var servers = new ArrayList<>(Collections.nCopies(clientsOfN0, "n0"));
            servers.addAll(Collections.nCopies(clientsOfN1, "n1"));
            var offsets = new TreeSet<Long>();
            Parallel.forEach(client, servers, node -> {
                client.sleep(Duration.ofMillis(simulator.random().nextInt(400)));
                while (cluster.elapsed().compareTo(Duration.ofMinutes(1)) < 0) {
                    assertTrue(offsets.add(client.append(node, 7)));
                }
            });
            assertEquals(offsets.size() - 1, offsets.last());
        });
    }

    /** Reading five slots per round trip would take two seconds. */
    @Test
    void aRestartedNodeReadsABacklogInFewRoundTrips() {
        play("5c", 2, Duration.ofMillis(5), () -> {
            fill("n0", 20 * PAGE_SIZE);
            cluster.restart("n1");
            Duration start = cluster.elapsed();
            for (int page = 0; page < 20; page++) {
                assertEquals(PAGE_SIZE, messages("n1", page * PAGE_SIZE).size());
            }
            Duration wait = cluster.elapsed().minus(start);
            assertTrue(wait.toMillis() < 500, wait::toString);
        });
    }

    /** One round puts a message for each of many logs into slot 0, and later rounds evict that slot. */
    @Test
    void aPollOfManyLogsReadsAnEvictedSlotOnce(@TempDir Path folder) throws IOException, SourceProblem {
        Path smallCache = EditedSolution.ofFile("challenges/5c.java")
                .replacingAll("MAX_CACHED_SLOTS = \\w+", "MAX_CACHED_SLOTS = " + CACHED_SLOTS)
                .writeTo(folder);
        cluster = simulator.cluster(1, NodeSource.read(smallCache).load());
        client = StageClient.connect(cluster, "5c");
        List<String> logs =
                IntStream.range(0, 100).mapToObj(number -> "log " + number).toList();
        cluster.execute(() -> {
            Parallel.forEach(client, logs, log -> client.append("n0", log, 7));
            fill("n0", CACHED_SLOTS);
            long before = serverMessages();

            assertEquals(Set.copyOf(logs), client.pollFromStart("n0", logs).keySet());

            assertEquals(2 * 2, serverMessages() - before, "one read of the free slot, and one of slot 0");
        });
    }
}
