import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node's copy of the log, in memory. As in the Raft paper, the first entry has index 1.
 *
 * <p>The log also knows the index and the term of the entry just before its first. Both are 0 until stage 8d replaces
 * the start of the log with a snapshot.
 */
final class RaftLog {
    /** A command, or none in a no-op, and the term of the leader that appended it. */
    record Entry(long term, Optional<Command> command) {}

    private final List<Entry> entries = new ArrayList<>();
    private long lastIncludedIndex;
    private long lastIncludedTerm;

    long firstIndex() {
        return lastIncludedIndex + 1;
    }

    long lastIndex() {
        return lastIncludedIndex + entries.size();
    }

    long lastTerm() {
        return termAt(lastIndex());
    }

    Entry get(long index) {
        return entries.get(position(index));
    }

    long termAt(long index) {
        return index == lastIncludedIndex ? lastIncludedTerm : get(index).term();
    }

    /** Returns up to {@code limit} entries that follow {@code index}. */
    List<Entry> entriesAfter(long index, int limit) {
        int from = position(index + 1);
        return List.copyOf(entries.subList(from, Math.min(from + limit, entries.size())));
    }

    /** A command's session and sequence number identify it. */
    boolean containsAfter(long index, Command command) {
        List<Entry> later = entries.subList(position(index + 1), entries.size());
        return later.stream()
                .flatMap(entry -> entry.command().stream())
                .anyMatch(other -> other.sequence() == command.sequence()
                        && other.session().equals(command.session()));
    }

    /** Makes {@code entry} the last one. Any entries from {@code index} on are removed first. */
    void put(long index, Entry entry) {
        entries.subList(position(index), entries.size()).clear();
        entries.add(entry);
    }

    // tag::matches[]
    /** Whether this log has the leader's entry at {@code index}. Discarded entries were committed, so they match. */
    boolean matches(long index, long term) {
        return index < lastIncludedIndex || (index <= lastIndex() && termAt(index) == term);
    }

    /**
     * Returns where a leader should try again if its entry at {@code index} does not match. Skipping all entries of the
     * conflicting term takes one round trip per term, instead of one per entry.
     */
    long conflictIndex(long index) {
        if (index > lastIndex()) {
            return lastIndex() + 1;
        }
        long first = index;
        while (first > firstIndex() && termAt(first - 1) == termAt(index)) {
            first--;
        }
        return first;
    }
    // end::matches[]

    // tag::start-after[]
    /**
     * Discards the entries that a snapshot covers. Later entries stay if they continue the snapshot, because this node
     * may have acknowledged them.
     */
    void startAfter(long index, long term) {
        if (matches(index, term)) {
            entries.subList(0, position(index + 1)).clear();
        } else {
            entries.clear();
        }
        lastIncludedIndex = index;
        lastIncludedTerm = term;
    }
    // end::start-after[]

    private int position(long index) {
        return Math.toIntExact(index - firstIndex());
    }
}
