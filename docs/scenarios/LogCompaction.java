package scenarios;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.util.List;
import node.Disk;
import node.Node;
import sim.Cluster;

/** Stage 8d: a snapshot replaces the log, on disk and for a follower that has fallen behind. */
final class LogCompaction implements Scenario {
    @Override
    public Setup setup() {
        return new Setup(
                "challenges/variants/8d-keeps-log.java",
                "challenges/8d.java",
                3,
                ofMillis(2),
                List.of("commitIndex", "store.values", "log.lastIncludedIndex"));
    }

    @Override
    public void play(Cluster<Node> cluster, Narration narration) {
        var raft = new Raft(cluster, narration);
        var inspector = new Inspector(cluster);
        raft.elect("n0");
        for (int index = 2; index <= 48; index++) { // Entry 1 is the leader's empty entry.
            raft.write("n0", 1, index);
        }
        cluster.runFor(ofMillis(70));
        showSizes(cluster, inspector);

        narration.step("Clients have been overwriting key 1 for a while. Now n2 crashes, and a client writes 49.");
        cluster.crash("n2");
        raft.write("n0", 1, 49);
        showSizes(cluster, inspector);
        narration
                .observe(inspector.elements("n0", "log.entries").size())
                .both(49, "The leader, n0, has 49 log entries for a single value.");
        narration.observe(fileSize(cluster, "n0") > 6_000).both(true, "They take over 6 kB on disk.");

        narration.step("A client writes 50.");
        long sizeBefore = fileSize(cluster, "n0");
        raft.write("n0", 1, 50);
        cluster.runFor(ofMillis(60));
        showSizes(cluster, inspector);
        narration
                .observe(inspector.nodesWith("log.lastIncludedIndex", "50"))
                .firstAttempt(List.of(), "The nodes keep all 50 entries.")
                .solution(List.of("n0", "n1"), "n0 and n1 each replace their 50 entries with a snapshot.");
        long sizeAfter = fileSize(cluster, "n0");
        narration
                .observe(sizeAfter > sizeBefore)
                .firstAttempt(true, "n0's file grows again, as it will until the disk is full.");
        narration.observe(sizeAfter < 500).solution(true, "n0's file shrinks to less than 500 bytes.");

        narration.step("A client writes 51, and n2 restarts.");
        raft.write("n0", 1, 51);
        cluster.restart("n2");
        cluster.runUntil(() -> inspector.field("n2", "store.values[1]").equals("51"), ofSeconds(1));
        showSizes(cluster, inspector);
        narration
                .observe(inspector.hasSent("n0", "install_snapshot"))
                .ask("Will n0 send n2 every entry that it has missed?", sentSnapshot -> !sentSnapshot)
                .firstAttempt(false, "n0 sends the entries that n2 has missed.")
                .solution(true, "n0 has discarded entries that n2 needs, so it sends its snapshot.");
        narration
                .observe(inspector.elements("n2", "log.entries").size())
                .firstAttempt(51, "n2 applies all 51 to rebuild one value.")
                .solution(1, "After that, n2 needs only one entry to catch up.");
    }

    /** Fifty entries are too many to draw, so labels give their number and the size of the file. */
    private static void showSizes(Cluster<Node> cluster, Inspector inspector) {
        for (String node : cluster.nodeIds()) {
            if (cluster.isRunning(node)) {
                int entries = inspector.elements(node, "log.entries").size();
                cluster.label(node, "entries", Integer.toString(entries));
                cluster.label(node, "file", fileSize(cluster, node) + " bytes");
            }
        }
    }

    private static long fileSize(Cluster<Node> cluster, String node) {
        return cluster.evaluate(() -> new Disk(cluster.node(node)).size("raft.wal"));
    }
}
