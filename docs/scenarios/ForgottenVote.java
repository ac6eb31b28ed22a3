package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.util.List;
import node.Node;
import sim.Cluster;
import sim.HeldMessages;

/** Stage 8c: a node that does not save its vote can vote twice in one term. */
final class ForgottenVote implements Scenario {
    @Override
    public Setup setup() {
        return new Setup(
                "challenges/variants/8c-forgets-vote.java",
                "challenges/8c.java",
                3,
                ofMillis(10),
                List.of("currentTerm", "votedFor"));
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var raft = new Raft(cluster, narration);
        var inspector = new Inspector(cluster);

        narration.step("The link between n0 and n2 is broken. n0 times out first, and stands for term 1.");
        cluster.network().partition(List.of("n0"), List.of("n2"));
        raft.elect("n0");
        narration.observe(inspector.field("n1", "votedFor")).both("n0", "n1 votes for n0, which becomes leader.");

        narration.step("n1 crashes before n0's first entry arrives. Then n2 times out, and its messages are delayed.");
        cluster.crash("n1");
        HeldMessages delayed = cluster.network().hold(message -> message.src().equals("n2"));
        cluster.runUntil(() -> inspector.hasSent("n2", "request_vote"), ofSeconds(1));
        narration
                .observe(inspector.field("n2", "currentTerm"))
                .both("1", "n2 has missed the election, so it also stands for term 1.");

        // With an entry from n0 in its log, n1 would refuse n2 because of the election restriction.
        narration.step("The link between n0 and n1 breaks too. n1 restarts, and reads its disk.");
        cluster.network().partition(List.of("n0"), List.of("n1"));
        cluster.runFor(ofMillis(15));
        cluster.restart("n1");
        narration
                .observe(List.of(inspector.field("n1", "currentTerm"), inspector.field("n1", "votedFor")))
                .firstAttempt(List.of("1", ""), "It finds term 1, but no vote.")
                .solution(List.of("1", "n0"), "It finds term 1, and its vote for n0.");

        narration.step("n2's request for a vote reaches n1.");
        delayed.release();
        narration
                .observe(raft.breaks("vote of n1 in term 1", () -> cluster.runFor(ofMillis(50))))
                .ask("Will n1 vote for n2?", Boolean::booleanValue)
                .firstAttempt(true, "n1 votes again, which would give term 1 two leaders. The invariant stops the run.")
                .solution(false, "n1 refuses, because it has already voted.");
        narration.observe(inspector.nodesWith("role", "LEADER")).solution(List.of("n0"), "n0 remains the only leader.");
    }
}
