package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.util.List;
import node.Node;
import sim.Cluster;
import sim.MessageRule;

/** Stage 3b: a value that is sent only to neighbours never reaches the other nodes. */
final class OneHop implements Scenario {
    @Override
    public Setup setup() {
        return new Setup("tests/gallery/nodes/3b-one-hop.java", "challenges/3b.java", 5, ofMillis(10), List.of("seen"));
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var broadcasts = new Broadcasts(cluster);
        broadcasts.suggestGrid(3);

        narration.step("A client broadcasts 7 to n0.");
        broadcasts.send("n0", 7);
        cluster.runFor(ofMillis(50));
        narration
                .observe(broadcasts.nodesWith(7))
                .firstAttempt(List.of("n0", "n1", "n3"), "The value reaches only n0's neighbours, n1 and n3.")
                .solution(cluster.nodeIds(), "The value reaches all four peers.");

        narration.step("A client broadcasts 9 to n1, and the network drops the message to n2.");
        MessageRule loss = cluster.network().drop(message -> message.dest().equals("n2"));
        broadcasts.send("n1", 9);
        cluster.runFor(ofMillis(50));
        loss.cancel();
        narration
                .observe(broadcasts.nodesWith(9))
                .firstAttempt(List.of("n0", "n1", "n4"), "Only n1's other neighbours, n0 and n4, receive 9.")
                .solution(List.of("n0", "n1", "n3", "n4"), "Every node except n2 has 9.");

        narration.step("Five seconds pass.");
        cluster.runFor(ofSeconds(5));
        narration
                .observe(broadcasts.nodesWith(9))
                .ask("Will 9 reach n2?", nodes -> nodes.contains("n2"))
                .firstAttempt(List.of("n0", "n1", "n4"), "No node passes 9 on, so the gaps remain.")
                .solution(cluster.nodeIds(), "The nodes resend their sets, and n2 gains 9.");

        narration.step("A client reads from n2.");
        narration
                .observe(broadcasts.read("n2"))
                .firstAttempt(List.of(), "n2 returns nothing, although both broadcasts were acknowledged.")
                .solution(List.of(7, 9), "n2 returns 7 and 9.");
    }
}
