package puzzles;

import java.util.List;
import java.util.Optional;

/**
 * All that the page shows after some moves, whatever their order was.
 *
 * @param flights the messages that wait for the reader
 * @param results a line for each request that a client has made, and for what the reader would otherwise miss
 */
public record Position(
        List<Field> fields, List<Flight> flights, List<String> results, Optional<Verdict> verdict, List<Move> moves) {
    /** @param elements exactly one, unless the field is a collection */
    public record Field(String server, String name, List<String> elements, boolean isCollection) {}

    /** @param name tells it from the other messages in flight, and is the subject of its moves */
    public record Flight(String name, String from, String to, String type) {}

    /** A broken rule of the task, and a sentence that says what happened. */
    public record Verdict(String rule, String story) {}
}
