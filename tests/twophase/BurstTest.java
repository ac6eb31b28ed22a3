package twophase;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import junit.SimulationTest;
import sim.Cluster;
import sim.Load;
import sim.Simulator;
import sim.load.LoadResult;
import twophase.TwoPhaseNode.Commit;

/** The test under load that docs/testing.adoc shows. */
class BurstTest {
    // tag::burst[]
    @SimulationTest(seeds = 3)
    void recoversFromABurst(Simulator simulator) {
        simulator.serviceTime(ofMillis(1)); // a node handles 1,000 messages per second
        Cluster<TwoPhaseNode> cluster = simulator.cluster(3, TwoPhaseNode::new);

        Load load = cluster.startLoad(200, number -> new Commit(number));
        cluster.runFor(ofSeconds(1));
        load.setRate(600);
        cluster.runFor(ofSeconds(1));
        load.setRate(200);
        cluster.runFor(ofSeconds(3));
        LoadResult result = load.stop();

        assertTrue(result.second(1).utilisation("n0") > 0.9, "the burst overloads n0");
        LoadResult later = result.ofType(Commit.class).second(4); // two seconds after the burst
        assertTrue(later.p99().toMillis() < 50, later::toString);
        assertEquals(0, later.failures());
    }
    // end::burst[]
}
