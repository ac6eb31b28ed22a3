package raft;

import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import node.Node;
import node.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sim.Cluster;
import sim.MessageRule;
import sim.SentMessage;
import sim.SimulationFailure;
import sim.Simulator;

/**
 * Figure 8 of the Raft paper: an entry that a majority has can still be overwritten. The nodes n0 to n4 are the paper's
 * S1 to S5, partitions stand in for its crashes, and the entries are the no-ops of the successive leaders.
 */
class Figure8Test {
    record Campaign() implements Request<CampaignOk> {}

    record CampaignOk() {}

    record Inspect() implements Request<InspectOk> {}

    record InspectOk(boolean leading, List<Long> terms, long commitIndex) {}

    private final Simulator simulator = new Simulator(1);
    private Cluster<Node> cluster;
    private MessageRule withheld;

    @AfterEach
    void close() {
        simulator.close();
    }

    // tag::script[]
    private void spreadAnOldEntryToAMajority() {
        campaign("n1");
        assertLogs("1 | 1 | 1 | 1 | 1");

        connect("n0", "n1", "n2"); // (a)
        withholdEntries(2, "n2");
        campaign("n0");
        assertLogs("1 2 | 1 2 | 1 | 1 | 1");

        connect("n2", "n3", "n4"); // (b)
        withholdEntries(3, "n2", "n3");
        campaign("n4");
        assertLogs("1 2 | 1 2 | 1 | 1 | 1 3");

        connect("n0", "n1", "n2"); // (c)
        withholdEntries(4, "n2");
        campaign("n0");
        assertLogs("1 2 4 | 1 2 4 | 1 2 | 1 | 1 3");
    }
    // end::script[]

    // tag::overwritten[]
    @Test
    void anOldEntryOnAMajorityCanBeOverwritten() throws SourceProblem {
        start("8b-scripted.java");
        spreadAnOldEntryToAMajority();
        assertEquals(1, inspect("n0").commitIndex());

        connect("n2", "n3", "n4"); // (d)
        campaign("n4");
        cluster.network().heal();
        settle();
        assertLogs("1 3 5 | 1 3 5 | 1 3 5 | 1 3 5 | 1 3 5");
    }
    // end::overwritten[]

    @Test
    void anEntryOfTheLeadersTermProtectsTheOnesBeforeIt() throws SourceProblem {
        start("8b-scripted.java");
        spreadAnOldEntryToAMajority();

        withheld.cancel(); // (e)
        settle();
        assertEquals(3, inspect("n0").commitIndex());

        connect("n1", "n2", "n3", "n4");
        campaign("n4");
        assertFalse(inspect("n4").leading());
        assertLogs("1 2 4 | 1 2 4 | 1 2 4 | 1 | 1 3");
    }

    @Test
    void countingReplicasCommitsAnEntryThatTheNextLeaderLacks() throws SourceProblem {
        start("8b-counts-replicas.java");
        spreadAnOldEntryToAMajority();
        assertEquals(2, inspect("n0").commitIndex());

        connect("n2", "n3", "n4");
        var failure = assertThrows(SimulationFailure.class, () -> campaign("n4"));

        assertTrue(failure.summary().contains("n4 lacks the committed entry 2"), failure.summary());
    }

    private void start(String file) throws SourceProblem {
        cluster = simulator.cluster(
                5, NodeSource.read(Path.of("tests/raft/nodes", file)).load());
    }

    /** Isolates all other nodes. */
    private void connect(String... nodes) {
        cluster.network().heal();
        cluster.nodeIds().stream().filter(id -> !List.of(nodes).contains(id)).forEach(cluster.network()::isolate);
    }

    /** The candidate gets a second try, because its term may be behind that of the voters. */
    private void campaign(String candidate) {
        for (int attempt = 1; attempt <= 2; attempt++) {
            cluster.client(candidate).call(new Campaign());
            settle();
            if (inspect(candidate).leading()) {
                return;
            }
        }
    }

    /** Drops the messages that carry an entry of this term to these nodes, in place of any earlier such rule. */
    private void withholdEntries(long term, String... receivers) {
        if (withheld != null) {
            withheld.cancel();
        }
        withheld = cluster.network()
                .drop(message -> List.of(receivers).contains(message.dest()) && carries(term, message));
    }

    private static boolean carries(long term, SentMessage sent) {
        return sent.message().body().at("/entries/0/term").asLong(0) == term;
    }

    private void settle() {
        cluster.runFor(ofSeconds(1));
    }

    private InspectOk inspect(String node) {
        return cluster.client(node).call(new Inspect());
    }

    /** Compares the terms of all entries, with a bar between one node's log and the next. */
    private void assertLogs(String expected) {
        String actual = cluster.nodeIds().stream()
                .map(node -> inspect(node).terms().stream().map(String::valueOf).collect(joining(" ")))
                .collect(joining(" | "));
        assertEquals(expected, actual);
    }
}
