package scenarios;

import static java.time.Duration.ofMillis;

import java.util.List;
import java.util.Map;
import node.Node;
import sim.Cluster;
import sim.HeldMessages;
import sim.PendingReply;

/** Stage 5c: a consumer skips a message that has an offset but is still on its way, unless the log has an owner. */
final class OvertakenMessage implements Scenario {
    @Override
    public Setup setup() {
        return new Setup(
                "challenges/variants/5b-offsets-replicated.java",
                "challenges/variants/5c-owners.java",
                2,
                ofMillis(10),
                List.of("logs"));
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var clients = new LogClients(cluster);

        narration.step("A producer sends 10 to the log `k1` at n1.");
        int offset = clients.send("n1", 10);
        cluster.runFor(ofMillis(30));
        narration
                .observe(new Inspector(cluster).hasSent("n1", "forward"))
                .firstAttempt(false, "n1 takes an offset from `lin-kv`, and copies the message to n0.")
                .solution(true, "n1 forwards the message to n0, the owner of `k1`.");
        narration.observe(offset).both(0, "It gets offset 0.");

        narration.step("A producer sends 20 to n1, and the network delays it on the way to n0.");
        HeldMessages delayed = cluster.network()
                .hold(message -> message.isBetweenServers()
                        && message.message().body().path("msg").asInt(0) == 20);
        PendingReply<LogClients.SendOk> reply = clients.beginSend("n1", 20);
        cluster.runFor(ofMillis(70));
        narration
                .observe(reply.isDone())
                .firstAttempt(true, "n1 acknowledges the message,")
                .solution(false, "The message has no offset until it reaches the owner, so the producer waits.");
        narration
                .observe(new Inspector(cluster).nodesWith("logs[k1][1]", "[1,20]"))
                .firstAttempt(List.of("n1"), "which has an offset although n0 has not seen it.");

        narration.step("A third message, 30, overtakes it. Then a consumer polls n0.");
        clients.send("n1", 30);
        cluster.runFor(ofMillis(30));
        narration
                .observe(clients.poll("n0"))
                .firstAttempt(Map.of(0, 10, 2, 30), "The consumer gets 10 and 30, at offsets 0 and 2.")
                .solution(Map.of(0, 10, 1, 30), "The consumer gets 10 and 30, at offsets 0 and 1.");

        narration.step("The delayed message arrives, and the consumer polls from where it stopped.");
        delayed.release();
        cluster.runFor(ofMillis(30));
        narration
                .observe(clients.poll("n0"))
                .ask("Will the consumer get 20?", polled -> polled.containsValue(20))
                .firstAttempt(Map.of(), "It gets nothing. The consumer is past offset 1, and has skipped 20 for good.")
                .solution(Map.of(2, 20), "It gets 20, which the owner has appended at offset 2.");
    }
}
