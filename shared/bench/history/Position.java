package bench.history;

/**
 * Where an event stands in a history file.
 *
 * @param column 0 for the first event on a line, which the line alone identifies
 */
public record Position(long line, long column) {
    @Override
    public String toString() {
        return column == 0 ? "line " + line : "line " + line + ":" + column;
    }
}
