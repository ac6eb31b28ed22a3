package scenarios;

import static java.time.Duration.ofMillis;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import node.Node;
import sim.Cluster;
import sim.HeldMessages;
import sim.SentMessage;
import tools.jackson.databind.JsonNode;

/** Stage 6c: writes that travel alone show half of a transaction, or an effect without its cause. */
final class FracturedRead implements Scenario {
    @Override
    public Setup setup() {
        return new Setup(
                "challenges/variants/6c-write-by-write.java", "challenges/6c.java", 3, ofMillis(10), List.of("store"));
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var transactions = new Transactions(cluster);
        transactions.write("n0", Map.of(1, 100, 2, 0));
        cluster.runFor(ofMillis(250));

        narration.step("Keys 1 and 2 hold the balances 100 and 0. A transaction at n0 transfers 30,"
                + " but the network delays the write to key 2. A client reads both keys at n1.");
        HeldMessages delayed = cluster.network().hold(message -> replicatesKey(message, 2));
        transactions.write("n0", Map.of(1, 70, 2, 30));
        cluster.runFor(ofMillis(130));
        narration
                .observe(transactions.read("n1", 1, 2))
                .firstAttempt(Map.of(1, 70, 2, 0), "It gets 70 and 0, half of the transfer: a fractured read.")
                .solution(Map.of(1, 100, 2, 0), "It gets 100 and 0. The two writes share a batch, so both are late.");

        narration.step("The delay ends, and the client reads again.");
        delayed.release();
        cluster.runFor(ofMillis(200));
        narration.observe(transactions.read("n1", 1, 2)).both(Map.of(1, 70, 2, 30), "It gets 70 and 30.");

        narration.step("The link between n0 and n2 breaks. A client of n0 writes a question, 41, to key 3.");
        cluster.network().partition(List.of("n0"), List.of("n2"));
        transactions.write("n0", Map.of(3, 41));
        cluster.runFor(ofMillis(130));
        narration.observe(transactions.read("n1", 3)).both(Map.of(3, 41), "It reaches n1, where a client reads it.");

        narration.step("That client writes the answer, 42, to key 4. Then a client of n2 reads both keys.");
        transactions.write("n1", Map.of(4, 42));
        cluster.runFor(ofMillis(150));
        narration
                .observe(transactions.read("n2", 3, 4))
                .ask("Will that client see the question?", values -> values.containsKey(3))
                .firstAttempt(Map.of(4, 42), "It sees the answer without the question.")
                .solution(Map.of(3, 41, 4, 42), "It sees both, because n1 has forwarded the question.");
    }

    /** The first attempt calls the key of a write {@code k}, and the solution calls it {@code key}. */
    private static boolean replicatesKey(SentMessage message, int key) {
        JsonNode body = message.message().body();
        return Stream.of("k", "key")
                .flatMap(name -> body.findValues(name).stream())
                .anyMatch(value -> value.asInt() == key);
    }
}
