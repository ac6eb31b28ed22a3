package bench.steps;

import java.util.List;

/** A node's {@code RaftLog}. */
final class MemoryLog implements Log {
    private final Reflected log;
    private Position base;
    private List<?> entries;

    MemoryLog(Reflected log) {
        this.log = log;
        reread();
    }

    /** Must be called when the node has assigned one of the log's fields. */
    void reread() {
        base = new Position(log.number("lastIncludedIndex"), log.number("lastIncludedTerm"));
        entries = log.list("entries");
    }

    @Override
    public Position base() {
        return base;
    }

    @Override
    public int size() {
        return entries.size();
    }

    @Override
    public long termAtOffset(int offset) {
        return new Reflected(entries.get(offset)).number("term");
    }
}
