import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * One node's copy of the Kafka-style logs and their committed offsets.
 *
 * <p>Both kinds of change are represented as an {@link Event}, so that nodes can replicate them in the same way. Adding
 * events is idempotent and commutative: two stores that have received the same events are equal, whatever the order and
 * however many duplicates there were.
 */
final class EventStore {
    /**
     * A message appended to a log, or a committed offset. It is written as a JSON array because the hub serialises
     * every event once per leaf, and field names would be most of the bytes.
     *
     * @param msg null for a commit
     */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Event(String key, long offset, boolean isCommit, JsonNode msg) {
        static Event message(String key, long offset, JsonNode msg) {
            return new Event(key, offset, false, msg);
        }

        static Event commit(String key, long offset) {
            return new Event(key, offset, true, null);
        }
    }

    /** For each key, its messages by offset. */
    private final Map<String, NavigableMap<Long, Event>> logs = new TreeMap<>();

    /** For each key, only the highest commit, so that consuming a log takes no extra memory. */
    private final Map<String, Event> commits = new TreeMap<>();

    /** Returns whether the event changed the store. */
    boolean add(Event event) {
        return event.isCommit() ? addCommit(event) : addMessage(event);
    }

    private boolean addMessage(Event message) {
        var log = logs.computeIfAbsent(message.key(), unused -> new TreeMap<>());
        var existing = log.putIfAbsent(message.offset(), message);
        return existing == null;
    }

    private boolean addCommit(Event commit) {
        var current = commits.get(commit.key());
        if (current != null && current.offset() >= commit.offset()) {
            return false;
        }
        commits.put(commit.key(), commit);
        return true;
    }

    /** Returns the messages of one log with offsets from {@code first} to {@code last} inclusive, in order. */
    Collection<Event> messages(String key, long first, long last) {
        var log = logs.get(key);
        if (log == null || first > last) {
            return List.of();
        }
        return log.subMap(first, true, last, true).values();
    }

    Optional<Long> committedOffset(String key) {
        return Optional.ofNullable(commits.get(key)).map(Event::offset);
    }

    /** Returns the events from which an empty store can be brought to the state of this one. */
    List<Event> snapshot() {
        var events = new ArrayList<Event>();
        logs.values().forEach(log -> events.addAll(log.values()));
        events.addAll(commits.values());
        return events;
    }
}
