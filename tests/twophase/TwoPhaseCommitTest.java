package twophase;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static twophase.TwoPhaseNode.State.ABORTED;
import static twophase.TwoPhaseNode.State.COMMITTED;
import static twophase.TwoPhaseNode.State.PREPARED;

import java.util.Collections;
import java.util.List;
import junit.SimulationTest;
import junit.WorkloadCheck;
import node.RpcError;
import org.junit.jupiter.api.Test;
import sim.Cluster;
import sim.ClusterClient;
import sim.HeldMessages;
import sim.Simulator;
import sim.fault.Fault;
import sim.fault.RandomFaults;
import twophase.TwoPhaseNode.Commit;
import twophase.TwoPhaseNode.Decision;
import twophase.TwoPhaseNode.State;

/** The tests that docs/testing.adoc shows. */
class TwoPhaseCommitTest {
    // tag::script[]
    @SimulationTest
    void abortsWithoutEveryVote(Simulator simulator) {
        Cluster<TwoPhaseNode> cluster = simulator.cluster(3, DurableNode::new);
        ClusterClient client = cluster.client("n0");

        cluster.network().isolate("n2");
        RpcError error = assertThrows(RpcError.class, () -> client.call(new Commit(1)));
        assertEquals(RpcError.ABORT, error.code());

        cluster.network().heal();
        client.call(new Commit(2));
        cluster.runFor(ofSeconds(1));
        assertEquals(List.of(2L), cluster.node("n2").transactions(COMMITTED));
    }
    // end::script[]

    // tag::invariant[]
    static boolean isAtomic(List<TwoPhaseNode> nodes) {
        return Collections.disjoint(all(nodes, COMMITTED), all(nodes, ABORTED));
    }

    static List<Long> all(List<TwoPhaseNode> nodes, State state) {
        return nodes.stream().flatMap(node -> node.transactions(state).stream()).toList();
    }
    // end::invariant[]

    // tag::blocks[]
    @SimulationTest
    void blocksWhileTheCoordinatorIsDown(Simulator simulator) {
        Cluster<TwoPhaseNode> cluster = simulator.cluster(3, DurableNode::new);
        cluster.always("atomicity", TwoPhaseCommitTest::isAtomic);
        TwoPhaseNode n2 = cluster.node("n2");

        HeldMessages held = cluster.network()
                .hold(message -> message.is(Decision.class) && message.dest().equals("n2"));
        cluster.client("n0").call(new Commit(1));
        cluster.crash("n0");
        held.drop();

        cluster.runFor(ofMinutes(10));
        assertEquals(List.of(1L), cluster.node("n1").transactions(COMMITTED));
        assertEquals(List.of(1L), n2.transactions(PREPARED));

        cluster.restart("n0");
        cluster.runUntil(() -> n2.transactions(COMMITTED).contains(1L), ofSeconds(5));
    }
    // end::blocks[]

    // tag::seeds[]
    @SimulationTest(seeds = 50)
    void survivesRandomFaults(Simulator simulator) {
        Cluster<TwoPhaseNode> cluster = simulator.cluster(3, DurableNode::new);
        cluster.always("atomicity", TwoPhaseCommitTest::isAtomic);

        cluster.inject(RandomFaults.of(Fault.CRASH, Fault.LOSS), ofSeconds(2));
        for (long txn = 1; txn <= 20; txn++) {
            cluster.client("n0").send(new Commit(txn));
            cluster.runFor(ofMillis(100));
        }

        cluster.runFor(ofSeconds(10));
        assertEquals(List.of(), all(cluster.nodes(), PREPARED));
    }
    // end::seeds[]

    // tag::workload[]
    @Test
    void passesTheWorkload() {
        WorkloadCheck.of(DurableNode.class, new CommitWorkload())
                .options("--node-count 3 --rate 20 --time-limit 5 --faults loss")
                .assertPasses();
    }
    // end::workload[]
}
