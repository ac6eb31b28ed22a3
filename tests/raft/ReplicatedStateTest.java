package raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import node.Node;
import node.Request;
import node.RpcError;
import node.ServesClients;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sim.Cluster;
import sim.HeldMessages;
import sim.PendingReply;
import sim.SimulationFailure;
import sim.Simulator;
import sim.fault.NodeSelector;

/** One state machine, a total, as a service and as a group of stage 9. */
class ReplicatedStateTest {
    record Plus(long delta) implements Request<PlusOk> {}

    record PlusOk(long sum) {}

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private NodeSource source;

    /** What a node runs from its next start on. */
    private Nodes code;

    private Cluster<Node> cluster;

    private void start(String kind) throws SourceProblem {
        source = NodeSource.read(Path.of("tests/raft/nodes/total-" + kind + ".java"));
        code = source.load();
        cluster = simulator.cluster(3, () -> code.get());
    }

    private void changeCode(String regex, String replacement) throws SourceProblem {
        code = new NodeSource(source.file(), source.text().replaceAll(regex, replacement)).load();
    }

    private String leader() {
        NodeSelector leaders = NodeSelector.labelled("role", "leader");
        cluster.runUntil(() -> cluster.select(leaders).size() == 1, ofSeconds(10));
        return cluster.select(leaders).getFirst();
    }

    private String follower() {
        return leader().equals("n0") ? "n1" : "n0";
    }

    private long plus(String node, long delta) {
        return cluster.client(node).call(new Plus(delta)).sum();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        service |  1 | long delta | long delta, long rank | entry 3 of the log, of type plus: Missing required
        group   |  1 | long delta | long delta, long rank | entry 2 of the log, of type plus: Missing required
        service |  1 | Plus\\b    | Add                   | entry 3 of the log, of type plus: there is no handler
        group   |  1 | Plus\\b    | Add                   | entry 2 of the log, of type plus: there is no handler
        service | 55 | total      | amount                | the snapshot: in the part saved: Missing required
        group   | 55 | Saved      | Kept                  | the snapshot: it has the part saved, which this code
        """)
    void aReplicaThatCannotReadItsFileStopsAndLeavesItAlone(
            String kind, int requests, String regex, String replacement, String cause) throws SourceProblem {
        start(kind);
        String leader = leader();
        for (int i = 0; i < requests; i++) {
            plus(leader, 1);
        }
        cluster.crash(leader);
        byte[] before = cluster.files(leader).get("raft.wal");
        changeCode(regex, replacement);

        var failure = assertThrows(SimulationFailure.class, () -> cluster.restart(leader));

        assertTrue(failure.summary().contains("cannot read " + cause), failure.summary());
        assertArrayEquals(before, cluster.files(leader).get("raft.wal"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"service", "group"})
    void aFollowerStopsAtACommittedEntryThatItCannotRead(String kind) throws SourceProblem {
        start(kind);
        String leader = leader();
        changeCode("long delta", "long delta, long rank");
        cluster.restart(follower());

        var failure = assertThrows(SimulationFailure.class, () -> {
            plus(leader, 1);
            cluster.runFor(ofSeconds(1));
        });

        assertTrue(
                failure.summary().matches("(?s).*cannot read entry \\d of the log, of type plus.*"), failure.summary());
    }

    @Test
    void aNewOptionalFieldReadsOldEntries() throws SourceProblem {
        start("service");
        plus("n0", 7);
        changeCode("long delta", "long delta, java.util.Optional<Long> rank");
        cluster.powerLoss();
        cluster.nodeIds().forEach(cluster::restart);

        assertEquals(8, plus("n0", 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"service", "group"})
    void aRefusalKeepsItsCodeAndThereIsNoInheritedWrite(String kind) throws SourceProblem {
        start(kind);
        String node = kind.equals("service") ? follower() : leader();

        assertEquals(1001, assertThrows(RpcError.class, () -> plus(node, -1)).code());
        var write = new RaftCluster.Write(1, 1);
        RpcError refusal =
                assertThrows(RpcError.class, () -> cluster.client(node).call(write));
        assertEquals(RpcError.NOT_SUPPORTED, refusal.code());
        assertEquals(2, plus(node, 2));
    }

    @Test
    void aServiceAppliesARetriedRequestOnce() throws SourceProblem {
        start("service");
        String follower = follower();
        HeldMessages copies = cluster.network()
                .hold(message ->
                        message.type().equals("forward") && cluster.elapsed().compareTo(ofSeconds(3)) < 0);
        cluster.runFor(ofSeconds(3).minus(cluster.elapsed()).minusMillis(100));

        assertEquals(5, plus(follower, 5));
        assertFalse(copies.messages().isEmpty());
        copies.release();
        cluster.runFor(ofSeconds(1));
        assertEquals(5, plus(follower, 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        String note                    | null
        java.util.Map<Plus, Long> more | java.util.Map.of(new Plus(1), 1L)
        java.util.Map<Name, Long> more | java.util.Map.of(new Name("a"), 1L)
        java.util.List<Long> more      | java.util.List.copyOf(java.util.Arrays.asList(1L, null))
        java.math.BigDecimal more      | new java.math.BigDecimal("7".repeat(11_000))
        """)
    void aGroupsSnapshotThatDoesNotReadBackEqualDoesNotReplaceTheLog(String field, String value) throws SourceProblem {
        source = NodeSource.read(Path.of("tests/raft/nodes/total-group.java"));
        changeCode(
                "(?s)record Saved\\(long total\\)(.*)new Saved\\(sum\\)",
                "record Name(String text) {} record Saved(long total, " + field + ")$1new Saved(sum, " + value + ")");
        cluster = simulator.cluster(1, () -> code.get());
        leader();

        var failure = assertThrows(
                SimulationFailure.class, () -> IntStream.range(0, 60).forEach(_ -> plus("n0", 1)));

        assertTrue(failure.summary().contains("in a snapshot"), failure.summary());
        assertFalse(new String(cluster.files("n0").get("raft.wal"), UTF_8).contains("last_included_index"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        group   | return plus(request);
        service | throw new NoClassDefFoundError("Missing");
        """)
    void aReplicaStopsWhenAHandlerFailsForAReasonInItsJvm(String kind, String statement) throws SourceProblem {
        source = NodeSource.read(Path.of("tests/raft/nodes/total-" + kind + ".java"));
        changeCode("return new PlusOk\\(sum\\);", statement);
        cluster = simulator.cluster(3, () -> code.get());

        var failure = assertThrows(SimulationFailure.class, () -> plus(leader(), 1));

        assertTrue(failure.summary().contains("FatalError: the handler of plus threw"), failure.summary());
        assertTrue(failure.summary().contains("total-" + kind + ".java:"), failure.summary());
    }

    @Test
    void aServiceRestoresItsRecordsInTheOrderOfTheirNames() throws SourceProblem {
        source = NodeSource.read(Path.of("tests/raft/nodes/total-service.java"));
        changeCode("Total\\(\\) \\{", """
            record Verified(long expected) {}
            Total() {
                keepInSnapshots(Verified.class, () -> new Verified(sum), verified -> {
                    if (sum != verified.expected()) {
                        throw new IllegalStateException("Saved has not been restored");
                    }
                });
            """);
        cluster = simulator.cluster(1, () -> code.get());
        plus("n0", 7);
        IntStream.range(0, 60).forEach(_ -> plus("n0", 0));
        assertTrue(new String(cluster.files("n0").get("raft.wal"), UTF_8).contains("{\\\"expected\\\":7}"));

        cluster.restart("n0");

        assertEquals(7, plus("n0", 0));
    }

    @Test
    void aServiceServesABurstThatExceedsTheRoomInItsLog() throws SourceProblem {
        start("service");
        String follower = follower();
        List<PendingReply<PlusOk>> replies = Stream.generate(
                        () -> cluster.client(follower).send(new Plus(1)))
                .limit(300)
                .toList();

        assertEquals(300, replies.stream().map(PendingReply::await).distinct().count());
    }

    @Test
    void aServiceNamesItsClientsRequests() throws SourceProblem {
        start("service");

        assertEquals(
                List.of("plus", "read", "status", "add_member", "remove_member", "raft_session", "raft_request"),
                cluster.node("n0", ServesClients.class).clientRequestTypes());
    }

    @Test
    void aServiceIsToldToRenameARequestThatRaftHasToo() throws SourceProblem {
        start("service");

        String message = assertThrows(SourceProblem.class, () -> changeCode("\\bRead\\b", "Heartbeat"))
                .getMessage();
        assertTrue(message.contains("called Heartbeat. Give the service's request another name"), message);
    }

    @Test
    void aServiceWaitsForASecondBeforeItElectsALeader() throws SourceProblem {
        start("service");

        assertEquals(1, plus("n0", 1));
        assertTrue(cluster.elapsed().compareTo(ofSeconds(1)) >= 0, cluster.elapsed()::toString);
    }
}
