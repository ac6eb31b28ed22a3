package bench.steps;

/** The terms of a log's entries, in memory or on a disk. */
interface Log {
    long NO_TERM = -1;

    /** Returns the last entry that a snapshot has replaced. */
    Position base();

    int size();

    /** Returns the term of the entry that is so many places after the first. */
    long termAtOffset(int offset);

    default long lastIndex() {
        return base().index() + size();
    }

    /** The result has {@link #NO_TERM} if the log does not reach so far, or has discarded the entry. */
    default Position at(long index) {
        Position base = base();
        if (index == base.index()) {
            return base;
        }
        long offset = index - base.index() - 1;
        return new Position(index, offset < 0 || offset >= size() ? NO_TERM : termAtOffset((int) offset));
    }

    default Position last() {
        return at(lastIndex());
    }

    /** Whether the entry is in the log, or a snapshot covers its index. */
    default boolean has(Position entry) {
        return entry.index() <= base().index()
                || (entry.term() != NO_TERM && at(entry.index()).equals(entry));
    }

    default String describeAt(long index) {
        return index > lastIndex() ? "ends at index " + lastIndex() : "has " + at(index);
    }
}
