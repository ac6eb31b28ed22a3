import java.util.HashMap;
import java.util.Map;

/**
 * A summary of what a node has: for each log of a {@link ReplicatedLog}, the length of the node's copy (Parker et al.,
 * 1983).
 *
 * <p>A log has one writer, which only appends, so every copy is a prefix of the original and its length identifies it.
 * If n0 reports {@code {a=3, b=1}} and n1 has {@code {a=3, b=4}}, then n1 knows that n0 lacks exactly the last three
 * entries of log b. The summary stays this small however many values there are.
 *
 * @param lengths by the id of the incarnation that writes the log. An empty log is listed too, because its id tells
 *     other nodes that this incarnation exists.
 */
record VersionVector(Map<String, Integer> lengths) {
    static final VersionVector EMPTY = new VersionVector(Map.of());

    /** Returns 0 for an unknown log. */
    int lengthOf(String logId) {
        return lengths.getOrDefault(logId, 0);
    }

    /** Returns whether {@code other} has a log entry that this vector does not cover. */
    boolean lacksEntriesOf(VersionVector other) {
        return other.lengths.entrySet().stream().anyMatch(log -> lengthOf(log.getKey()) < log.getValue());
    }

    /** Returns whether this vector lists every log that {@code other} lists, at whatever length. */
    boolean knowsAllLogsOf(VersionVector other) {
        return lengths.keySet().containsAll(other.lengths.keySet());
    }

    /** Returns the part of this vector that describes the logs of one node's incarnations. */
    VersionVector writtenBy(String nodeId) {
        var selected = new HashMap<>(lengths);
        selected.keySet().removeIf(logId -> !IncarnationIds.belongsTo(logId, nodeId));
        return new VersionVector(selected);
    }
}
