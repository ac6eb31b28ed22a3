package bench.steps;

import bench.source.Starter;
import java.util.List;

/** A node's {@code RaftLog}, until the node assigns one of its fields. The list is the node's own. */
record MemoryLog(Position base, List<?> entries) implements Log {
    MemoryLog(Reflected log) {
        this(
                new Position(log.number(Starter.LAST_INCLUDED_INDEX), log.number(Starter.LAST_INCLUDED_TERM)),
                log.list(Starter.ENTRIES));
    }

    @Override
    public int size() {
        return entries.size();
    }

    @Override
    public long termAtOffset(int offset) {
        return new Reflected(entries.get(offset)).number(Starter.TERM);
    }
}
