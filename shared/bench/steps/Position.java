package bench.steps;

/** An index and a term, which together identify an entry. */
record Position(long index, long term) {
    static final Position START = new Position(0, 0);

    boolean isBehind(Position other) {
        return term == other.term ? index < other.index : term < other.term;
    }

    @Override
    public String toString() {
        return "entry " + index + " of term " + term;
    }
}
