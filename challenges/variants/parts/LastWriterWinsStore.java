import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * Registers that keep the write with the highest timestamp.
 *
 * <p>Which write is the highest does not depend on the order of arrival or on duplicates. So replicas that have
 * received the same writes are equal, without any coordination. Such a structure is called a <i>conflict-free
 * replicated data type</i>, or CRDT (Shapiro et al., 2011). The price is that one of two concurrent writes to a key is
 * silently discarded.
 */
final class LastWriterWinsStore {
    /**
     * @param time the Lamport time of the transaction, which all its writes share
     * @param writer the id of the incarnation that ran the transaction. It breaks ties. The node id would not be
     *     enough, because two incarnations of one node can reach the same time.
     */
    record Write(JsonNode key, JsonNode value, long time, String writer) {}

    private static final Comparator<Write> TIMESTAMP_ORDER =
            Comparator.comparingLong(Write::time).thenComparing(Write::writer);

    private final Map<JsonNode, Write> latestWrites = new HashMap<>();

    /** Returns JSON null for a key that has never been written. */
    JsonNode read(JsonNode key) {
        var write = latestWrites.get(key);
        return write == null ? NullNode.instance : write.value();
    }

    /** Stores {@code write} if it is later than the key's current write, and returns whether it was. */
    boolean install(Write write) {
        var current = latestWrites.get(write.key());
        if (current != null && TIMESTAMP_ORDER.compare(write, current) <= 0) {
            return false;
        }
        latestWrites.put(write.key(), write);
        return true;
    }

    /** Returns the latest write of every key. */
    List<Write> snapshot() {
        return List.copyOf(latestWrites.values());
    }
}
