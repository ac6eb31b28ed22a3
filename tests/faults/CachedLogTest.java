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
import java.util.stream.Stream;
import kv.Kv;
import node.Parallel;
import node.Request;
import node.RpcError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sim.PendingReply;
import sim.SentMessage;
import testing.EditedSolution;
import testing.Runs;

/** The solution of 5c keeps its promises under contention, and catches up cheaply. */
final class CachedLogTest extends StoredLogContract {
    private static final Duration LONGEST_DELAY = Duration.ofMillis(200);
    private static final int PAGE_SIZE = 50;
    private static final int CACHED_SLOTS = 10;

    record SendOk(long offset) {}

    CachedLogTest() {
        super("5c");
    }

    /** The old incarnation's claim is for slot 0, which the new one takes first. */
    @Test
    void aClaimThatArrivesAfterARestartNeverMovesAnAcknowledgedMessage() {
        play(() -> {
            var delay = cluster.network().delay(sent -> Kv.LIN.equals(sent.dest()), RETRIES);
            client.go(() -> assertThrows(RpcError.class, () -> client.append("n0", 6)));
            cluster.runFor(MOMENT);
            assertEquals(1, delay.matched().size());
            delay.cancel();
            cluster.restart("n0");
            assertEquals(0, client.append("n0", 7));

            cluster.runFor(RETRIES);

            assertEquals(1, client.append("n0", 8));
            cluster.nodeIds().forEach(node -> assertEquals(List.of(7L, 8L), messages(node, 0)));
        });
    }

    /** n1 takes over and stores 8. n0 is the writer again when the hand-over of 8 reaches it. */
    @Test
    void aLateHandOverIsAppliedOnce() {
        play(() -> {
            makeN0TheWriter();
            var delay = cluster.network().delay(sent -> sent.type().equals("hand_over"), RETRIES);
            assertEquals(1, client.append("n1", 8));
            cluster.runFor(MOMENT);
            assertEquals(2, client.append("n0", 9));
            assertEquals(2, delay.matched().size());
            delay.cancel();

            cluster.runFor(RETRIES);

            cluster.nodeIds().forEach(node -> assertEquals(List.of(7L, 8L, 9L), messages(node, 0)));
        });
    }

    private void makeN0TheWriter() {
        client.append("n0", 7);
        cluster.runFor(MOMENT);
    }

    @ParameterizedTest
    @CsvSource({"crash, 400", "partition, 400", "lost announcements, 400", "lost claim, 400", "lost hand-overs, 1000"})
    void busyNodesReplySoonAfter(String fault, int maxMillis) {
        play("5c", 5, Duration.ofMillis(5), () -> {
            makeN0TheWriter();
            switch (fault) {
                case "crash" -> cluster.crash("n0");
                case "partition" -> cluster.network().isolate("n0");
                case "lost hand-overs" ->
                    cluster.network().drop(sent -> sent.type().equals("hand_over"));
                case "lost announcements" -> cluster.network().drop(sent -> isAnnouncementTo("n1", sent));
                default -> dropTheNextClaim();
            }
            List<String> nodes = cluster.nodeIds().subList(fault.equals("crash") ? 1 : 0, 5);
            Parallel.forEach(client, nodes, node -> {
                for (int message = 0; message < 10; message++) {
                    assertAppendTakesAtMost(maxMillis, node);
                }
            });
            assertEquals(1 + 10 * nodes.size(), client.append("n1", 0));
        });
    }

    @Test
    void aNodeReadsAMissedSlotWithoutWaitingForItsTimeout() {
        play("5c", 2, Duration.ofMillis(5), () -> {
            makeN0TheWriter();
            var loss = cluster.network().drop(sent -> isAnnouncementTo("n1", sent));
            client.append("n0", 8);
            loss.cancel();
            client.append("n0", 9);
            cluster.runFor(Duration.ofMillis(50));

            assertAppendTakesAtMost(50, "n1");
        });
    }

    @Test
    void aLostClaimDoesNotLengthenTheTimeout() {
        play("5c", 2, Duration.ofMillis(5), () -> {
            makeN0TheWriter();
            dropTheNextClaim();
            cluster.runFor(RETRIES);
            cluster.crash("n0");

            assertAppendTakesAtMost(400, "n1");
        });
    }

    private void assertAppendTakesAtMost(int maxMillis, String node) {
        Duration start = cluster.elapsed();
        client.append(node, 1);
        Duration wait = cluster.elapsed().minus(start);
        assertTrue(wait.toMillis() <= maxMillis, node + " took " + wait);
    }

    private static boolean isAnnouncementTo(String node, SentMessage sent) {
        return sent.type().equals("claimed") && sent.dest().equals(node);
    }

    private void dropTheNextClaim() {
        var loss = cluster.network().drop(sent -> sent.type().equals("cas"));
        client.go(() -> client.commit("n0", 0));
        cluster.runFor(Duration.ofMillis(10));
        assertEquals(1, loss.matched().size());
        loss.cancel();
    }

    /** Together, these sends would exceed the 16 MB that one message may have. */
    @ParameterizedTest
    @ValueSource(strings = {"n0", "n1"})
    void aBurstOfLargeSendsIsSplit(String node) {
        record Send(String key, String msg) implements Request<SendOk> {}
        cluster = simulator.latency(Duration.ofMillis(5)).cluster(2, Runs.solution("5c"));
        cluster.client("n0").call(new Send("first", ""));
        cluster.runFor(MOMENT);
        var send = new Send("large", "x".repeat(100_000));

        var replies = Stream.generate(() -> cluster.client(node).send(send))
                .limit(100)
                .toList();

        assertEquals(100, replies.stream().map(PendingReply::await).distinct().count());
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
