package scenarios;

import static java.time.Duration.ofMillis;

import java.util.List;
import java.util.Map;
import node.Node;
import sim.Cluster;
import sim.HeldMessages;
import sim.SentMessage;

/** Stage 6c: an effect can overtake its cause on one link, or by way of a third node. */
final class EffectBeforeCause implements Scenario {
    @Override
    public Setup setup() {
        return new Setup("challenges/6b.java", "challenges/6c.java", 3, ofMillis(10), List.of("store"));
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var transactions = new Transactions(cluster);

        narration.step("A client of n0 writes an order, 10, to key 1, and the network delays that batch."
                + " Then it writes the receipt, 20, to key 2. A client reads both keys at n1.");
        HeldMessages delayed = cluster.network().hold(message -> replicatesKey(message, 1));
        transactions.write("n0", Map.of(1, 10));
        cluster.runFor(ofMillis(130));
        transactions.write("n0", Map.of(2, 20));
        cluster.runFor(ofMillis(130));
        narration
                .observe(transactions.read("n1", 1, 2))
                .firstAttempt(Map.of(2, 20), "It sees the receipt without the order.")
                .solution(Map.of(), "It sees neither. n0 keeps the second batch until the first is acknowledged.");

        narration.step("The delay ends, and the client reads again.");
        delayed.release();
        cluster.runFor(ofMillis(300));
        narration.observe(transactions.read("n1", 1, 2)).both(Map.of(1, 10, 2, 20), "It sees both writes.");

        narration.step("The link between n0 and n2 breaks. A client of n0 writes a question, 41, to key 3.");
        cluster.network().partition(List.of("n0"), List.of("n2"));
        transactions.write("n0", Map.of(3, 41));
        cluster.runFor(ofMillis(130));
        narration.observe(transactions.read("n1", 3)).both(Map.of(3, 41), "It reaches n1, where a client reads it.");

        narration.step("The client of n1 writes the answer, 42, to key 4. Then a client of n2 reads both keys.");
        transactions.write("n1", Map.of(4, 42));
        cluster.runFor(ofMillis(150));
        narration
                .observe(transactions.read("n2", 3, 4))
                .ask("Will the client of n2 see the question?", values -> values.containsKey(3))
                .firstAttempt(Map.of(4, 42), "It sees the answer without the question.")
                .solution(Map.of(3, 41, 4, 42), "It sees both, because n1 has forwarded the question.");
    }

    private static boolean replicatesKey(SentMessage message, int key) {
        return message.message().body().findValues("key").stream().anyMatch(value -> value.asInt() == key);
    }
}
