package raft;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static raft.ServiceCluster.assertStops;

import java.util.ArrayList;
import java.util.List;
import node.Node;
import node.Notice;
import node.Request;
import node.RpcError;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import sim.Cluster;
import sim.Load;
import sim.MessageRule;
import sim.SentMessage;
import sim.Simulator;

/** A service's cluster with a large state, slow followers, and an operator who slips. */
class ServiceOperationTest {
    record RemoveMember(String node) implements Request<RemoveMemberOk> {}

    record RemoveMemberOk() {}

    record Entry(long term) {}

    record AppendEntries(long term, long prevLogIndex, long prevLogTerm, List<Entry> entries, long leaderCommit)
            implements Notice {}

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final ServiceCluster notes = new ServiceCluster(simulator, 3);
    private final Cluster<Node> cluster = notes.cluster();
    private final String leader = notes.leader();
    private final String follower = notes.followers().getFirst();
    private final String other = notes.followers().getLast();

    /** Returns a list that collects the size of each later message to the follower. */
    private List<Integer> watchFollower() {
        var sizes = new ArrayList<Integer>();
        cluster.network().drop(message -> {
            if (message.dest().equals(follower)) {
                sizes.add(message.message().toBytes().length);
            }
            return false;
        });
        return sizes;
    }

    private long term(String node) {
        return cluster.client(node).call(new RaftCluster.Status()).term();
    }

    @Test
    void aSilentFollowerGetsNoBacklogAndThenSmallMessages() {
        cluster.crash(follower);
        notes.addMany(40, "x".repeat(100_000));
        List<Integer> sizes = watchFollower();

        cluster.runFor(ofSeconds(1));
        assertFalse(sizes.isEmpty());
        assertTrue(sizes.stream().allMatch(bytes -> bytes < 1_000), sizes::toString);

        cluster.restart(follower);
        cluster.runFor(ofSeconds(1));
        assertTrue(sizes.stream().allMatch(bytes -> bytes < 400_000), sizes::toString);
        cluster.crash(other);
        assertEquals(41, notes.add(leader, "needs the follower"));
    }

    @Test
    void aFollowerThatIsALittleBehindGetsNoSnapshot() {
        cluster.network().delay(message -> message.src().equals(follower), ofMillis(20));
        MessageRule snapshots = cluster.network().drop(message -> message.type().equals("install_snapshot"));

        Load load = cluster.startLoad(List.of(leader), 300, _ -> new ServiceCluster.Time());
        cluster.runFor(ofSeconds(5));
        load.stop();

        assertTrue(notes.file(follower).contains("last_included_index"));
        assertEquals(List.<SentMessage>of(), snapshots.matched());
    }

    @Test
    void aFollowerThatReturnsDoesNotRaiseTheTerm() {
        long term = term(leader);

        cluster.pause(follower);
        notes.addMany(120, "note");
        cluster.runFor(ofSeconds(10));
        cluster.resume(follower);
        cluster.network().isolate(other);
        cluster.runFor(ofSeconds(10));
        cluster.network().heal();
        cluster.runFor(ofSeconds(3));

        assertEquals(
                List.of(term, term, term),
                cluster.nodeIds().stream().map(this::term).toList());
    }

    @Test
    void removingAHealthyNodeIsRefusedWhileAnotherIsLost() {
        notes.add(leader, "first");
        cluster.crash(follower);

        RpcError refusal =
                assertThrows(RpcError.class, () -> cluster.client(other).call(new RemoveMember(other)));

        assertEquals(RpcError.PRECONDITION_FAILED, refusal.code());
        assertTrue(refusal.getMessage().contains("[" + follower + "] did not reply"), refusal.getMessage());
        cluster.client(other).call(new RemoveMember(follower));
        assertEquals(2, notes.add(other, "second"));
    }

    @Test
    void aFollowerWithAnOldCopyOfItsDiskStops() {
        notes.addMany(1, "early");
        String backup = notes.file(follower);
        notes.addMany(10, "later");
        cluster.runFor(ofSeconds(1));

        assertStops(follower + " has lost entries", () -> {
            ServiceCluster.restartWith(cluster, follower, backup);
            cluster.runFor(ofSeconds(1));
        });

        assertTrue(cluster.files(follower).containsKey("lost-disk.v1"));
    }

    @Test
    void aNodeThatIsToldToOverwriteACommittedEntryStops() {
        notes.addMany(3, "note");
        cluster.runFor(ofSeconds(1));
        var overwrite = new AppendEntries(term(leader) + 1, 0, 0, List.of(new Entry(99)), 0);

        assertStops("FatalError: Leader Completeness", () -> {
            cluster.client(follower).sendNotice(overwrite);
            cluster.runFor(ofSeconds(1));
        });

        assertTrue(notes.file(follower).contains("note2"));
        assertFalse(notes.file(follower).contains("\"term\":99"));
    }
}
