package bench.checker.kafka;

import bench.checker.Evidence;
import bench.checker.Tally;
import bench.checker.kafka.KafkaAction.Assign;
import bench.checker.kafka.KafkaAction.Entry;
import bench.checker.kafka.KafkaAction.Poll;
import bench.history.History;
import bench.history.Op;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds acknowledged commits that a node still does not list in the final phase. Until then, a commit may be on its way
 * from another node. Maelstrom's histories do not record committed offsets, so they never have this anomaly.
 */
final class FinalCommits {
    /** A client commits the last offset of each key that it has polled. The poll succeeds only if that commit does. */
    private record Commit(long offset, Op<KafkaAction> poll) {
        Commit max(Commit other) {
            return other.offset > offset ? other : this;
        }
    }

    final Tally unseen = Tally.warns("committed-offset-unseen");

    /** For each key, the highest commit that was acknowledged before the final phase. */
    private final Map<String, Commit> highest = new HashMap<>();

    FinalCommits(History<KafkaAction> history) {
        for (Op<KafkaAction> op : history.ops()) {
            if (op.type() != Op.Type.OK) {
                continue;
            }
            boolean isFinal = op.index() >= history.finalPhase();
            if (!isFinal && op.action() instanceof Poll(var polled)) {
                polled.entries().forEach((key, entries) -> recordCommit(op, key, entries));
            } else if (isFinal && op.action() instanceof Assign assign && assign.committed() != null) {
                for (String key : assign.value()) {
                    checkListed(op, key, assign.committed().getOrDefault(key, -1L));
                }
            }
        }
    }

    private void recordCommit(Op<KafkaAction> poll, String key, List<Entry> entries) {
        entries.stream()
                .mapToLong(Entry::offset)
                .max()
                .ifPresent(offset -> highest.merge(key, new Commit(offset, poll), Commit::max));
    }

    private void checkListed(Op<KafkaAction> list, String key, long offset) {
        Commit commit = highest.get(key);
        if (commit == null || offset >= commit.offset()) {
            return;
        }
        String listed = offset < 0 ? "no committed offset" : "committed offset " + offset;
        unseen.add(
                Evidence.of(commit.poll(), list).ofKey(key).ofValue(commit.offset()),
                () -> Tally.at(commit.poll()) + " committed offset " + commit.offset() + " for key " + key
                        + ", but after the quiet period " + Tally.at(list) + " still listed " + listed);
    }
}
