import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a node of 5c-majority.java keeps for a new life that asks: each message, and of a key's commits the greatest. That one
 * takes the place of the one before, so that no event moves from a page that is still to come to one that has been told.
 */
final class Events {
    static final int PAGE = 10_000; // events in a message at most

    private final Map<Object, LamportNode.Event> kept =
            new LinkedHashMap<>(); // a commit by its key, a message by itself

    void add(LamportNode.Event event) {
        if (!event.isCommit()) kept.putIfAbsent(event, event);
        else event.offsets().forEach((key, offset) -> commit(key, offset, event));
    }

    private void commit(String key, long offset, LamportNode.Event of) {
        var before = kept.get(key);
        if (before == null || before.offsets().get(key) < offset)
            kept.put(key, new LamportNode.Event(of.time(), true, Map.of(key, offset), of.msg()));
    }

    Collection<LamportNode.Event> all() {
        return kept.values();
    }

    static List<LamportNode.Event> page(Collection<LamportNode.Event> events, int from) {
        return events.stream().skip(from).limit(PAGE).toList();
    }
}
