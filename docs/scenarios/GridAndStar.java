package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.util.List;
import java.util.stream.Stream;
import node.Node;
import sim.Cluster;

/** Stage 3d: flooding a grid is slow and pays for each value, while a hub pays for each batch. */
final class GridAndStar implements Scenario {
    @Override
    public Setup setup() {
        return new Setup("challenges/variants/3d-grid.java", "challenges/3d.java", 25, ofMillis(100), List.of("seen"));
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var broadcasts = new Broadcasts(cluster);
        var inspector = new Inspector(cluster);
        broadcasts.suggestGrid(5);

        narration.step("A client broadcasts 7 to n24, a corner of the grid. Then 590 of the allowed 600 ms pass.");
        broadcasts.send("n24", 7);
        cluster.runFor(ofMillis(590));
        narration
                .observe(broadcasts.nodesWith(7).size())
                .firstAttempt(19, "After five hops, only 19 of the 25 nodes have the value.")
                .solution(25, "The value goes to the hub, n0, and after its next batch all 25 nodes have it.");

        narration.step("We wait until the network is silent.");
        cluster.runFor(ofMillis(700));
        int costOfOne = inspector.serverMessages().size();
        narration.observe(broadcasts.nodesWith(7).size()).both(25, "Every node has 7.");
        narration
                .observe(costOfOne)
                .firstAttempt(112, "That took 112 messages, because most nodes received it twice.")
                .solution(48, "That took 48 messages: 24 deliveries and their acknowledgements.");

        narration.step("Clients broadcast 1 to n6, 2 to n12 and 3 to n18, almost at the same time.");
        broadcasts.send("n6", 1);
        broadcasts.send("n12", 2);
        broadcasts.send("n18", 3);
        cluster.runFor(ofSeconds(1));
        narration
                .observe(Stream.of(1, 2, 3).map(broadcasts::nodesWith).allMatch(cluster.nodeIds()::equals))
                .both(true, "Every node gets all three.");
        narration
                .observe(inspector.serverMessages().size() - costOfOne)
                .ask("Will three values cost less than twice as many messages as one?", cost -> cost < 2 * costOfOne)
                .firstAttempt(336, "Each value travels alone, so they cost 336 messages, three times as many as one.")
                .solution(54, "They share the hub's batches, so they cost 54 messages, hardly more than one value.");
    }
}
