package scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;

import java.util.List;
import node.Node;
import sim.Cluster;

/** Stage 9a: a write involves only its own group, for better and for worse. */
final class IndependentGroups implements Scenario {
    private static final List<String> FIRST_THREE = List.of("n0", "n1", "n2");

    @Override
    public Setup setup() {
        return new Setup("challenges/variants/9a-one-group.java", "challenges/9a.java", 9, ofMillis(2), Shards.VALUES);
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var shards = new Shards(cluster);
        shards.findLeadersFrom("n0");
        shards.findLeadersFrom("n4");
        List<String> leaders = new Inspector(cluster).nodesWith("role", "LEADER");
        narration.assume(!FIRST_THREE.containsAll(leaders), "one of n3 to n8 is a leader");

        narration.step("A client asks n4 to put `apple` in key 0.");
        cluster.client("n4").call(new Shards.Put("0", "apple"));
        cluster.runFor(ofMillis(10));
        narration
                .observe(nodesThatStore(cluster, "apple"))
                .firstAttempt(cluster.nodeIds(), "The leader copies the write to all eight followers.")
                .solution(FIRST_THREE, "n4 routes it to group 0, and only n0, n1 and n2 store it.");

        narration.step("A partition cuts n0, n1 and n2 off. Clients put key 0 at n0, and key 1 at n4.");
        cluster.network().isolate(FIRST_THREE);
        narration
                .observe(List.of(put(cluster, "n0", "0"), put(cluster, "n4", "1")))
                .ask("Will both puts succeed?", results -> !results.contains(false))
                .firstAttempt(List.of(false, true), "Only n4 replies, because three nodes of nine can commit nothing.")
                .solution(List.of(true, true), "Both succeed, because each group still has its majority.");

        narration.step("A client asks n4 to put key 0.");
        narration
                .observe(put(cluster, "n4", "0"))
                .firstAttempt(true, "It succeeds: the larger side has every key.")
                .solution(false, "It gets no reply. That is the price: all copies of key 0 are on the other side.");
    }

    private static boolean put(Cluster<Node> cluster, String node, String key) {
        return Shards.succeeds(cluster.client(node).send(new Shards.Put(key, "pear"), ofMillis(60)));
    }

    private static List<String> nodesThatStore(Cluster<Node> cluster, String value) {
        return cluster.nodeIds().stream()
                .filter(node -> new String(cluster.files(node).get("raft.wal"), UTF_8).contains(value))
                .toList();
    }
}
