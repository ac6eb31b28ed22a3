package bench.steps;

/** A node's {@code RaftLog}. */
record MemoryLog(Reflected log) implements Log {
    @Override
    public Position base() {
        return new Position(log.number("lastIncludedIndex"), log.number("lastIncludedTerm"));
    }

    @Override
    public int size() {
        return log.list("entries").size();
    }

    @Override
    public long termAtOffset(int offset) {
        return new Reflected(log.list("entries").get(offset)).number("term");
    }
}
