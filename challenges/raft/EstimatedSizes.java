//SOURCES ServiceNode.java

import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Estimates how many bytes of JSON an entry or a snapshot takes, which is much cheaper than writing it. */
final class EstimatedSizes {
    /** For the JSON around each entry or session, and around each value in it. */
    private static final int BYTES_PER_RECORD = 100;

    private static final int BYTES_PER_VALUE = 8;

    private EstimatedSizes() {}

    static long of(RaftLog.Entry entry) {
        long bytes = BYTES_PER_RECORD;
        if (entry.command().isPresent()) {
            for (JsonNode argument : entry.command().get().operation().arguments()) {
                bytes += of(argument);
            }
        }
        return bytes;
    }

    static long of(SnapshotNode.Snapshot snapshot) {
        long bytes = snapshot.state().length();
        for (SessionTable.Latest session : snapshot.sessions().values()) {
            bytes += BYTES_PER_RECORD + of(session.result().value());
        }
        return bytes;
    }

    private static long of(JsonNode json) {
        long bytes = BYTES_PER_VALUE + (json.isString() ? json.stringValue().length() : 0);
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            bytes += field.getKey().length();
        }
        for (JsonNode child : json) {
            bytes += of(child);
        }
        return bytes;
    }
}
