package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.util.List;
import java.util.Map;
import node.Node;
import sim.Cluster;
import sim.HeldMessages;
import sim.SentMessage;

/** Stage 6b: replicas diverge if they apply writes in the order of arrival. */
final class CrossingWrites implements Scenario {
    @Override
    public Setup setup() {
        return new Setup(
                "challenges/variants/6b-in-place.java",
                "challenges/6b.java",
                2,
                ofMillis(50),
                List.of("clock", "store"));
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var transactions = new Transactions(cluster);

        narration.step("Two clients write key 1 at almost the same time, 10 at n0 and 20 at n1, and read it back.");
        HeldMessages inFlight = cluster.network().hold(SentMessage::isBetweenServers);
        transactions.write("n0", Map.of(1, 10));
        transactions.write("n1", Map.of(1, 20));
        narration
                .observe(List.of(transactions.read("n0", 1), transactions.read("n1", 1)))
                .both(List.of(Map.of(1, 10), Map.of(1, 20)), "Each client sees its own write.");

        narration.step("The two writes cross on the network, and both clients read again.");
        inFlight.release();
        cluster.runFor(ofMillis(220));
        narration
                .observe(List.of(transactions.read("n0", 1), transactions.read("n1", 1)))
                .ask("Will both read the same value?", reads -> reads.get(0).equals(reads.get(1)))
                .firstAttempt(
                        List.of(Map.of(1, 20), Map.of(1, 10)),
                        "The replicas have swapped values: n0 has 20, and n1 has 10.")
                .solution(
                        List.of(Map.of(1, 20), Map.of(1, 20)),
                        "Both get 20, because the timestamp (1, n1) beats (1, n0).");

        narration.step("During a partition, a client writes 30 to key 1 at n0. Another reads at n1.");
        cluster.network().isolate("n0");
        transactions.write("n0", Map.of(1, 30));
        cluster.runFor(ofMillis(220));
        narration
                .observe(transactions.read("n1", 1))
                .firstAttempt(Map.of(1, 10), "The partition drops the write, and n1 still returns 10.")
                .solution(Map.of(1, 20), "The partition drops the batch, and n1 still returns 20.");

        narration.step("The partition heals. Two seconds later, both clients read.");
        cluster.network().heal();
        cluster.runFor(ofSeconds(2));
        narration
                .observe(List.of(transactions.read("n0", 1), transactions.read("n1", 1)))
                .firstAttempt(
                        List.of(Map.of(1, 30), Map.of(1, 10)), "The replicas still disagree: n0 has 30, and n1 has 10.")
                .solution(
                        List.of(Map.of(1, 30), Map.of(1, 30)),
                        "A retry delivers the batch, and the replicas converge on 30.");
    }
}
