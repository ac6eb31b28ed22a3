import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * One node's replica of all broadcast values, kept as one append-only log per writer.
 *
 * <p>With a plain set, two nodes can only find out how they differ by sending the whole set. With logs, a node sends
 * its {@link VersionVector}, and its peer replies with a {@link Delta}: the ends of the logs that the node lacks.
 * Merging a delta is idempotent, so it does no harm if a delta is duplicated, delayed or computed from an outdated
 * vector.
 *
 * <p>The writer of a log is an incarnation, not a node. If a restarted node reused its log, "the first three entries"
 * would mean different values on different nodes. Logs are never truncated, because a restarted node needs all of them.
 */
final class ReplicatedLog {
    /**
     * The entries that a receiver is believed to lack.
     *
     * @param version everything that the sender has
     * @param suffixes by log id, the last entries of the sender's copy
     */
    record Delta(VersionVector version, Map<String, List<JsonNode>> suffixes) {}

    private final Map<String, List<JsonNode>> logs = new HashMap<>();
    private final List<JsonNode> ownLog = new ArrayList<>();

    /** The distinct values in all logs. */
    private final Set<JsonNode> values = new LinkedHashSet<>();

    /** Names the log that {@link #append} writes to. */
    void startOwnLog(String incarnationId) {
        logs.put(incarnationId, ownLog);
    }

    void append(JsonNode value) {
        ownLog.add(value);
        values.add(value);
    }

    Set<JsonNode> values() {
        return Collections.unmodifiableSet(values);
    }

    VersionVector version() {
        var lengths = new HashMap<String, Integer>();
        logs.forEach((logId, log) -> lengths.put(logId, log.size()));
        return new VersionVector(lengths);
    }

    /** Returns what a replica at {@code receiverVersion} lacks. */
    Delta deltaSince(VersionVector receiverVersion) {
        var suffixes = new HashMap<String, List<JsonNode>>();
        logs.forEach((logId, log) -> {
            int start = receiverVersion.lengthOf(logId);
            if (start < log.size()) {
                suffixes.put(logId, new ArrayList<>(log.subList(start, log.size())));
            }
        });
        return new Delta(version(), suffixes);
    }

    /** Adds the entries that are new here, and returns whether any of their values was new. */
    boolean merge(Delta delta) {
        int valuesBefore = values.size();
        for (var logId : delta.version().lengths().keySet()) {
            logs.computeIfAbsent(logId, unused -> new ArrayList<>());
        }
        delta.suffixes().forEach((logId, suffix) -> {
            int start = delta.version().lengthOf(logId) - suffix.size();
            extend(logs.get(logId), start, suffix);
        });
        return values.size() > valuesBefore;
    }

    /** Extends {@code log} by a suffix whose first entry belongs at index {@code start}. */
    private void extend(List<JsonNode> log, int start, List<JsonNode> suffix) {
        if (start > log.size()) {
            // The sender overestimated what this node has, perhaps because this node has restarted. Appending would
            // leave a gap. The sender will start earlier once it has seen this node's version vector.
            return;
        }
        int alreadyPresent = Math.min(log.size() - start, suffix.size());
        var newEntries = suffix.subList(alreadyPresent, suffix.size());
        log.addAll(newEntries);
        values.addAll(newEntries);
    }
}
