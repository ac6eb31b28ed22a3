package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.util.List;
import node.Node;
import sim.Cluster;

/** Stage 3e: a node that asks only for values above its highest never gets a lower one. */
final class HighWaterMark implements Scenario {
    @Override
    public Setup setup() {
        return new Setup(
                "tests/gallery/nodes/3c-high-water-mark.java",
                "challenges/3e.java",
                3,
                ofMillis(100),
                List.of("seen", "outboxes"));
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var broadcasts = new Broadcasts(cluster);
        var inspector = new Inspector(cluster);

        narration.step("Clients broadcast 7 and 8 to n1, and 9 to n2.");
        broadcasts.send("n1", 7);
        broadcasts.send("n1", 8);
        broadcasts.send("n2", 9);
        narration
                .observe(inspector.serverMessages().size())
                .both(0, "The nodes reply, and send each other nothing yet.");

        narration.step("The first timers fire at 500 ms.");
        cluster.runFor(ofMillis(740));
        narration
                .observe(inspector.serverMessages().size())
                .firstAttempt(12, "Each node asks both peers for the values above its highest.")
                .solution(4, "Each leaf sends the hub one batch, so 7 and 8 share a message.");
        narration.observe(inspector.elements("n0", "seen").size()).both(3, "n0 now has all three values.");

        narration.step("Another second passes.");
        cluster.runFor(ofSeconds(1));
        narration
                .observe(broadcasts.nodesWith(7))
                .ask("Will 7 reach n2?", nodes -> nodes.contains("n2"))
                .firstAttempt(List.of("n0", "n1"), "n2 asks again for values above 9, so no peer sends it 7.")
                .solution(cluster.nodeIds(), "The hub's timer fires, and its batch brings n2 up to date.");

        narration.step("A client reads from n2.");
        narration
                .observe(broadcasts.read("n2"))
                .firstAttempt(List.of(9), "n2 returns only 9, although the network has dropped nothing.")
                .solution(List.of(7, 8, 9), "n2 returns 7, 8 and 9.");
    }
}
