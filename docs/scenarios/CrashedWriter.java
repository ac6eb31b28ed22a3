package scenarios;

import static java.time.Duration.ofMillis;

import java.util.List;
import java.util.Map;
import node.Node;
import sim.Cluster;
import sim.PendingReply;

/** Stage 5c: a node takes over from a crashed writer, and its batch is stored twice. Sessions apply it once. */
final class CrashedWriter implements Scenario {
    @Override
    public Setup setup() {
        return new Setup(
                "challenges/variants/5c-no-sessions.java",
                "challenges/5c.java",
                2,
                ofMillis(10),
                List.of("writer", "nextSlot", "width"));
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var clients = new LogClients(cluster);
        var inspector = new Inspector(cluster);

        narration.step("A producer sends 10 to n0.");
        clients.send("n0", 10);
        cluster.runFor(ofMillis(15));
        narration
                .observe(inspector.field("n1", "writer"))
                .both("n0", "n0 claims slot 0, and announces it. n1 now takes n0 for the writer.");

        narration.step("A producer sends 20 to n1.");
        int offset = clients.send("n1", 20);
        narration.observe(inspector.hasSent("n1", "cas")).both(false, "n1 hands its batch over, and n0 claims slot 1.");
        narration.observe(offset).both(1, "n1 applies the announced slot, and replies with offset 1.");

        narration.step("A producer sends 30 to n0. n0 claims slot 2, and crashes before the store's reply arrives.");
        clients.beginSend("n0", 30);
        cluster.runFor(ofMillis(18));
        cluster.crash("n0");
        cluster.runFor(ofMillis(10));
        narration.observe(inspector.field("n1", "nextSlot")).both("2", "n1 knows nothing of slot 2.");

        narration.step("A producer sends 40 to n1, which hands its batch to the crashed writer.");
        PendingReply<LogClients.SendOk> reply = clients.beginSend("n1", 40);
        cluster.runUntil(() -> inspector.field("n1", "width").equals("2"), ofMillis(500));
        narration
                .observe(inspector.field("n1", "writer"))
                .both("n1", "n1 times out, and claims slot 2 itself. The store refuses.");

        narration.step("n1 reads slot 2. In case its rival is alive, it then claims slots 3 and 4 at once.");
        reply.await();
        cluster.runFor(ofMillis(15));
        narration.observe(inspector.field("n1", "nextSlot")).both("5", "It wins both, so 40 is stored twice.");

        narration.step("A consumer polls n1.");
        narration
                .observe(clients.poll("n1"))
                .ask("Will the consumer get 40 twice?", polled -> polled.containsKey(4))
                .firstAttempt(Map.of(0, 10, 1, 20, 2, 30, 3, 40, 4, 40), "It gets 40 at offset 3, and again at 4.")
                .solution(
                        Map.of(0, 10, 1, 20, 2, 30, 3, 40),
                        "It gets each message once. n1 has skipped slot 4's batch, whose number was not new.");
    }
}
