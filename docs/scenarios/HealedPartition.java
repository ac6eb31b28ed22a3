package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.util.List;
import node.Node;
import sim.Cluster;

/** Stage 3c: only a retry gets a value across a partition that has healed. */
final class HealedPartition implements Scenario {
    @Override
    public Setup setup() {
        return new Setup(
                "challenges/variants/3c-flood-once.java", "challenges/3c.java", 3, ofMillis(10), List.of("seen"));
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var broadcasts = new Broadcasts(cluster);

        narration.step("A client broadcasts 7 to n0.");
        broadcasts.send("n0", 7);
        cluster.runFor(ofMillis(50));
        narration.observe(broadcasts.nodesWith(7)).both(cluster.nodeIds(), "All three nodes get it.");
        narration
                .observe(new Inspector(cluster).serverMessages().size())
                .firstAttempt(6, "Each node sends it to both of the others.")
                .solution(4, "n0 sends it to both peers, and they acknowledge it.");

        narration.step("A partition cuts n2 off, and a client broadcasts 9 to n0.");
        cluster.network().isolate("n2");
        broadcasts.send("n0", 9);
        cluster.runFor(ofSeconds(2));
        narration
                .observe(broadcasts.nodesWith(9))
                .both(List.of("n0", "n1"), "n1 receives 9, but the partition drops every copy for n2.");

        narration.step("The partition heals, and five seconds pass.");
        cluster.network().heal();
        cluster.runFor(ofSeconds(5));
        narration
                .observe(broadcasts.nodesWith(9))
                .ask("Will 9 reach n2?", nodes -> nodes.contains("n2"))
                .firstAttempt(List.of("n0", "n1"), "No node has a reason to send 9 again.")
                .solution(cluster.nodeIds(), "n0 is still retrying, and now 9 gets through.");

        narration.step("A client reads from n2.");
        narration
                .observe(broadcasts.read("n2"))
                .firstAttempt(List.of(7), "n2 returns only 7. The judge would report 9 as lost.")
                .solution(List.of(7, 9), "n2 returns 7 and 9.");
    }
}
