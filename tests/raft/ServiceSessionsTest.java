package raft;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import node.Json;
import node.Node;
import node.Request;
import node.RpcError;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import sim.Cluster;
import sim.HeldMessages;
import sim.Simulator;
import sim.fault.Fault;
import sim.fault.RandomFaults;
import testing.Matrix;
import tools.jackson.databind.JsonNode;

/** A client's sessions, and the service's time, by which they expire. */
class ServiceSessionsTest {
    record RaftSession() implements Request<RaftSessionOk> {}

    record RaftSessionOk(String session) {}

    record RaftRequest(String session, long sequence, Map<String, String> request) implements Request<RaftRequestOk> {}

    record RaftRequestOk(JsonNode reply) {}

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private ServiceCluster notes;
    private Cluster<Node> cluster;

    private void start(Simulator chosen) {
        notes = new ServiceCluster(chosen, 3);
        cluster = notes.cluster();
        notes.leader();
    }

    private String open() {
        return cluster.client("n0").call(new RaftSession()).session();
    }

    private static RaftRequest add(String session, long sequence, String text) {
        return new RaftRequest(session, sequence, Map.of("type", "add", "text", text));
    }

    private JsonNode send(String node, RaftRequest request) {
        return cluster.client(node).call(request).reply();
    }

    @Test
    void aRetryThroughAnyNodeGetsTheFirstReplyOrRefusal() {
        start(simulator);
        String session = open();

        for (String node : cluster.nodeIds()) {
            assertEquals("{\"type\":\"add_ok\",\"id\":1}", Json.toText(send(node, add(session, 1, "a"))));
        }
        for (String node : cluster.nodeIds()) {
            assertEquals(22, send(node, add(session, 2, "")).get("code").intValue());
        }

        assertTrue(send("n0", add(session, 2, "other")).toString().contains("has used this sequence number"));
        assertTrue(send("n0", add(session, 1, "a")).toString().contains("has sent a later request"));
        assertEquals(2, notes.add("n0", "b"));
    }

    @ParameterizedTest
    @CsvSource({"mine, add, 12", "1-a, status, 10", "1-a, append_entries, 10"})
    void aRequestInASessionMustBeOneOfTheService(String session, String type, int code) {
        start(simulator);
        var request = new RaftRequest(session, 1, Map.of("type", type));

        assertEquals(
                code, assertThrows(RpcError.class, () -> send("n0", request)).code());
    }

    @Test
    void anExpiredSessionLeavesTheSnapshotsAndItsRetryIsNotRun() {
        start(simulator);
        String session = open();
        send("n0", add(session, 1, "a"));
        cluster.runFor(ofSeconds(65));
        notes.addMany(60, "later");
        notes.restartAll();

        JsonNode reply = send("n1", add(session, 1, "a"));

        assertTrue(reply.toString().contains("the session has expired"), reply::toString);
        assertFalse(notes.file(notes.leader()).contains(session));
        assertEquals(62, send("n1", add(open(), 1, "b")).get("id").longValue());
    }

    @Test
    void aLateCopyFromANodesExpiredSessionIsNotRun() {
        start(simulator);
        String follower = notes.followers().getFirst();
        Duration end = cluster.elapsed().plusSeconds(1);
        HeldMessages copies = cluster.network()
                .hold(message ->
                        message.type().equals("forward") && cluster.elapsed().compareTo(end) < 0);
        assertEquals(1, notes.add(follower, "a"));
        cluster.runFor(ofSeconds(65));
        notes.addMany(1, "b");

        assertFalse(copies.messages().isEmpty());
        copies.release();
        cluster.runFor(ofSeconds(1));

        assertEquals(3, notes.add(follower, "c"));
    }

    static List<Integer> seeds() {
        return Matrix.isFullRun() ? List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10) : List.of(1);
    }

    /** Retries as {@code ServiceClient} does, but soon and without end. */
    private static final class RetryingClient extends Node {
        private final List<Long> ids = new ArrayList<>();
        private int retries;

        void addNotes(String session, int count) {
            for (int sequence = 1; sequence <= count; sequence++) {
                ids.add(retryAnywhere(add(session, sequence, "note")).get("id").longValue());
                sleep(Duration.ofMillis(300));
            }
        }

        private JsonNode retryAnywhere(RaftRequest request) {
            while (true) {
                try {
                    return rpc("n" + random().nextInt(3), request, Duration.ofMillis(500))
                            .reply();
                } catch (RpcError _) {
                    retries++;
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachRequestTakesEffectOnceUnderRandomFaults(int seed) {
        try (var seeded = new Simulator(seed)) {
            start(seeded);
            RetryingClient client = cluster.addClient(new RetryingClient());
            List<String> sessions = List.of(open(), open(), open(), open());
            cluster.inject(
                    RandomFaults.of(Fault.CRASH, Fault.PARTITION, Fault.LOSS, Fault.DUPLICATION, Fault.PAUSE),
                    ofSeconds(45));

            cluster.execute(() -> sessions.forEach(session -> client.go(() -> client.addNotes(session, 100))));
            cluster.runUntil(() -> client.ids.size() == 400, ofSeconds(120));
            cluster.runFor(ofSeconds(30));

            assertTrue(client.retries > 0);
            assertEquals(
                    LongStream.rangeClosed(1, 400).boxed().toList(),
                    client.ids.stream().sorted().toList());
            assertEquals(401, notes.add("n0", "last"));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "true, -1", "false, 1", "false, -1"})
    void oneWrongClockOfThreeDoesNotMoveTheTime(boolean isOfLeader, int hours) {
        start(simulator);
        String wrong = isOfLeader ? notes.leader() : notes.followers().getFirst();
        Instant before = cluster.client(wrong).call(new ServiceCluster.Time()).time();

        cluster.skewClock(wrong, ofHours(hours));
        cluster.runFor(ofSeconds(10));

        Instant after = cluster.client(wrong).call(new ServiceCluster.Time()).time();
        assertEquals(10_000, Duration.between(before, after).toMillis(), 300);
    }
}
