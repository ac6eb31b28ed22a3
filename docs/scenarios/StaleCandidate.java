package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.util.List;
import node.Node;
import sim.Cluster;

/** Stage 8b: a node that lacks a committed entry must not win an election. */
final class StaleCandidate implements Scenario {
    @Override
    public Setup setup() {
        return new Setup(
                "challenges/variants/8b-any-candidate.java",
                "challenges/8b.java",
                3,
                ofMillis(10),
                List.of("commitIndex", "store.values", "log.entries"));
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var raft = new Raft(cluster, narration);
        var inspector = new Inspector(cluster);

        narration.step("n0 times out first, and stands for term 1.");
        raft.elect("n0");
        cluster.runFor(ofMillis(25));
        narration
                .observe(inspector.field("n0", "commitIndex"))
                .both("1", "It wins, and commits an empty entry to begin its term.");

        narration.step("A partition cuts n2 off, and a client writes 7 to key 1.");
        cluster.network().isolate("n2");
        raft.write("n0", 1, 7);
        cluster.runFor(ofMillis(65));
        narration
                .observe(inspector.nodesWith("store.values[1]", "7"))
                .both(List.of("n0", "n1"), "n0 and n1 are a majority, so they commit and apply the write without n2.");

        narration.step("n2 times out and stands for term 2. Just then, n0 crashes and the partition heals.");
        cluster.runUntil(() -> inspector.hasSent("n2", "request_vote"), ofSeconds(1));
        cluster.crash("n0");
        cluster.network().heal();
        cluster.runFor(ofMillis(26));
        narration
                .observe(inspector.field("n2", "role"))
                .ask("Will n2 become leader?", "LEADER"::equals)
                .firstAttempt("LEADER", "n1 grants its vote, and n2 becomes leader without the committed write.")
                .solution("CANDIDATE", "n1 refuses its vote, because its own log is more up to date.");

        narration.step("n1 and n2 carry on without n0.");
        boolean losesWrite = raft.breaks(
                "Leader Completeness",
                () -> cluster.runUntil(
                        () -> inspector.field("n2", "store.values[1]").equals("7"), ofSeconds(3)));
        narration.assume(losesWrite || inspector.field("n1", "currentTerm").equals("3"), "n1 times out before n2");
        narration
                .observe(losesWrite)
                .firstAttempt(true, "n2 tells n1 to overwrite the committed write, and an assertion stops the run.");
        narration.observe(inspector.nodesWith("role", "LEADER")).solution(List.of("n1"), "n1 wins term 3.");
        narration.observe(losesWrite).solution(false, "It copies the write to n2, which applies it.");
    }
}
