import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** A log without an owner: an offset is a Lamport time and a node, so offsets are unique and those of a node rise. */
abstract class LamportNode extends KafkaNode {
    /** A message, or the offsets of one commit, that a node took. No two of a node have the same Lamport time. */
    record Event(long time, boolean isCommit, Map<String, Long> offsets, JsonNode msg) {}

    long clock;
    private final Map<String, Long> acknowledged = new HashMap<>(); // the commits that were taken here

    @Override
    long append(String key, JsonNode msg) {
        clock++;
        long offset = clock * nodes().size() + nodes().indexOf(id());
        take(new Event(clock, false, Map.of(key, offset), msg));
        return offset;
    }

    @Override
    final void commitAll(Map<String, Long> offsets) {
        if (offsets.keySet().stream().allMatch(key -> offsets.get(key) <= acknowledged.getOrDefault(key, -1L))) return;
        take(new Event(++clock, true, offsets, NullNode.instance));
        offsets.forEach((key, offset) -> acknowledged.merge(key, offset, Math::max));
    }

    /** Applies what a client has brought, and sees to it that the others hear of it. */
    abstract void take(Event event);

    void apply(Event event) {
        if (event.isCommit()) super.commitAll(event.offsets());
        else event.offsets().forEach((key, offset) -> put(key, offset, event.msg()));
    }
}
