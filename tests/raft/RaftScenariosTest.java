package raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import node.Disk;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sim.Cluster;
import sim.HeldMessages;
import sim.SimulationFailure;
import sim.Simulator;
import sim.fault.NodeSelector;

/** Situations that each solution of stage 8 was written for. */
class RaftScenariosTest {
    private static final String FILE = "raft.wal";

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private RaftCluster raft;
    private Cluster<?> cluster;

    private void start(String stage) {
        raft = RaftCluster.start(simulator, stage);
        cluster = raft.cluster();
    }

    private void editFile(String node, UnaryOperator<String> edit) {
        var disk = new Disk(cluster.node(node));
        cluster.execute(() -> {
            disk.replace(FILE, edit.apply(new String(disk.read(FILE), UTF_8)).getBytes(UTF_8));
            disk.sync();
        });
    }

    private void restartAll() {
        cluster.powerLoss();
        cluster.nodeIds().forEach(cluster::restart);
        raft.settle();
    }

    /** The first attempt to forward the write stays in the network, and the second succeeds. */
    private HeldMessages writeWithLateCopy(String follower, int key, int value) {
        HeldMessages copies = cluster.network()
                .hold(message -> message.type().equals("forward")
                        && cluster.elapsed().compareTo(ofSeconds(2).plusMillis(200)) < 0);
        raft.write(follower, key, value);
        assertEquals(1, copies.messages().size());
        return copies;
    }

    @ParameterizedTest
    @CsvSource({"8b", "8e"})
    void aLeaderThatReceivesNothingIsReplacedWithinFiveSeconds(String stage) {
        start(stage);
        String deaf = raft.leader();
        List<String> followers = raft.followers();
        followers.forEach(follower -> cluster.network().cut(follower, deaf));

        cluster.runUntil(
                () -> !Collections.disjoint(followers, cluster.select(NodeSelector.labelled("role", "leader"))),
                ofSeconds(4));
        cluster.runFor(ofMillis(10));

        raft.write(followers.getFirst(), 0, 7);
        assertEquals(7, raft.read(followers.getLast(), 0));
    }

    @Test
    void aLeaderStaysWhileABareMajorityReplies() {
        start("8b");
        String leader = raft.leader();
        var before = cluster.client(leader).call(new RaftCluster.Status());

        cluster.network().isolate(raft.followers().getFirst());
        cluster.runFor(ofSeconds(5));

        assertEquals(before, cluster.client(leader).call(new RaftCluster.Status()));
    }

    @ParameterizedTest
    @CsvSource({"8b-plain-heartbeats.java", "8b-own-acknowledgements.java"})
    void theIdleLeaderOfASubclassStaysWithoutTheUsualReplies(String file) throws SourceProblem {
        cluster = simulator.cluster(
                3, NodeSource.read(Path.of("tests/raft/nodes", file)).load());
        cluster.runFor(ofSeconds(1));
        var before = cluster.client("n0").call(new RaftCluster.Status());

        cluster.runFor(ofSeconds(10));

        assertTrue(before.leader().isPresent());
        assertEquals(before, cluster.client("n0").call(new RaftCluster.Status()));
    }

    @Test
    void aLateCopyOfAForwardedWriteIsNotAppliedAgain() {
        start("8b");
        HeldMessages copy = writeWithLateCopy(raft.followers().getFirst(), 1, 10);
        raft.write(raft.leader(), 1, 20);

        copy.release();
        raft.settle();

        assertEquals(20, raft.read("n0", 1));
    }

    @Test
    void recoveryRemovesATornRecordAndKeepsLaterOnes() {
        start("8c");
        raft.write("n0", 1, 10);
        cluster.nodeIds().forEach(node -> editFile(node, text -> text + "0badc0de log_entry {\"ind"));

        restartAll();
        raft.write("n0", 2, 20);
        restartAll();

        assertEquals(10, raft.read("n1", 1));
        assertEquals(20, raft.read("n2", 2));
    }

    @ParameterizedTest
    @CsvSource({
        "format 2, format 3, it does not begin with",
        "voted_for, voted_fox, the checksum is wrong in line 2. Do not edit"
    })
    void aNodeDoesNotStartFromAFileThatItCannotTrust(String from, String to, String reason) {
        start("8c");
        editFile("n0", text -> text.replace(from, to));

        var failure = assertThrows(SimulationFailure.class, () -> cluster.restart("n0"));

        assertTrue(failure.summary().contains("cannot recover from the file raft.wal: " + reason), failure.summary());
    }

    @Test
    void aFollowerBehindTheSnapshotGetsTheStoreAndTheSessions() {
        start("8d");
        String leader = raft.leader();
        String forwarder = raft.followers().getFirst();
        String straggler = raft.followers().getLast();
        cluster.crash(straggler);
        HeldMessages copy = writeWithLateCopy(forwarder, 1, 10);
        raft.write(leader, 1, 20);
        for (int i = 0; i < 120; i++) {
            raft.write(leader, 2, i);
        }
        var snapshots = cluster.network().duplicate(message -> message.type().equals("install_snapshot"));

        cluster.restart(straggler);
        raft.settle();
        copy.release();
        for (int i = 0; i < 60; i++) { // until the next snapshots, which the nodes declare to be equal
            raft.write(straggler, 3, i);
        }
        restartAll();

        assertFalse(snapshots.matched().isEmpty());
        assertEquals(20, raft.read(straggler, 1));
        assertEquals(119, raft.read(straggler, 2));
    }
}
