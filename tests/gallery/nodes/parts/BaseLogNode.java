//SOURCES GalleryNode.java
//SOURCES ../messages/LogMessages.java

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The routine work of a log node. A subclass stores the logs, and chooses its handlers. */
abstract class BaseLogNode extends GalleryNode implements LogMessages {
    final Map<String, Long> committed = new HashMap<>();

    /** Returns the entries of a key from {@code offset} on. */
    abstract List<Entry> from(String key, int offset);

    /** The reply has every requested key, even if it has no entries. */
    PollOk poll(Map<String, Integer> offsets) {
        var messages = new TreeMap<String, List<Entry>>();
        offsets.forEach((key, offset) -> messages.put(key, from(key, offset)));
        return new PollOk(messages);
    }

    PollOk pollWithoutEmptyKeys(Map<String, Integer> offsets) {
        PollOk reply = poll(offsets);
        reply.msgs().values().removeIf(List::isEmpty);
        return reply;
    }

    /** Adds handlers that keep committed offsets, by default in this node's memory. */
    void keepCommits() {
        on(CommitOffsets.class, request -> {
            commit(request.offsets());
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, request -> new ListCommittedOffsetsOk(committedOffsets(request.keys())));
    }

    /** Adds handlers that acknowledge commits and never list them. */
    void ignoreCommits() {
        on(CommitOffsets.class, _ -> new CommitOffsetsOk());
        on(ListCommittedOffsets.class, _ -> new ListCommittedOffsetsOk(Map.of()));
    }

    void commit(Map<String, Long> offsets) {
        offsets.forEach((key, offset) -> committed.merge(key, offset, Math::max));
    }

    Map<String, Long> committedOffsets(List<String> keys) {
        var offsets = new HashMap<>(committed);
        offsets.keySet().retainAll(keys);
        return offsets;
    }
}
