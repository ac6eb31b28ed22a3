package raft;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import node.RpcError;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import sim.Cluster;
import sim.Simulator;

/** The situations in which the chapters of stage 8 compare two designs. */
class RaftVariantsTest {
    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private RaftCluster raft;
    private Cluster<?> cluster;

    private void start(String file) {
        raft = RaftCluster.start(simulator, file);
        cluster = raft.cluster();
    }

    private RaftCluster.StatusOk status(String node) {
        return cluster.client(node).call(new RaftCluster.Status());
    }

    private void isolateAFollowerForAWhile() {
        cluster.network().isolate(raft.followers().getFirst());
        cluster.runFor(ofSeconds(5));
        cluster.network().heal();
        raft.settle();
    }

    @Test
    void aFollowerThatComesBackCausesAnElection() {
        start("8a");
        String leader = raft.leader();
        long term = status(leader).term();

        isolateAFollowerForAWhile();

        assertTrue(status(leader).term() > term);
    }

    @Test
    void withPreVoteTheLeaderAndTheTermStay() {
        start("8a-pre-vote");
        RaftCluster.StatusOk before = status(raft.leader());

        isolateAFollowerForAWhile();

        cluster.nodeIds().forEach(node -> assertEquals(before, status(node)));
    }

    /** Returns a leader that is cut off with the value 10, while the other nodes have replaced it with 20. */
    private String deposeTheLeader(long secondsToSetItsClockBack) {
        String leader = raft.leader();
        String follower = raft.followers().getFirst();
        raft.write(leader, 1, 10);
        assertEquals(10, raft.read(leader, 1));
        cluster.network().isolate(leader);
        cluster.skewClock(leader, ofSeconds(-secondsToSetItsClockBack));
        raft.settle();
        raft.write(follower, 1, 20);
        return leader;
    }

    private void assertRefusesToRead(String node) {
        RpcError error = assertThrows(RpcError.class, () -> raft.read(node, 1));
        assertEquals(RpcError.TEMPORARILY_UNAVAILABLE, error.code());
    }

    @Test
    void aLeaseEndsInTimeWithAGoodClock() {
        start("8b-lease");
        assertRefusesToRead(deposeTheLeader(0));
    }

    @Test
    void aLeaseServesAStaleReadIfTheClockIsSetBack() {
        start("8b-lease");
        assertEquals(10, raft.read(deposeTheLeader(60), 1));
    }

    @Test
    void readIndexDoesNotDependOnTheClock() {
        start("8b-read-index");
        assertRefusesToRead(deposeTheLeader(60));
    }
}
