package bench.explain.pitfall;

import java.util.Optional;

/**
 * One way in which JSON changed a value.
 *
 * @param path leads to the part that changed, as {@code Gossip.seen} does
 * @param before describes that part, as {@code with 1 value} or {@code as Circle} does
 * @param field the field that holds the part, unless it is a record's
 */
record Difference(
        String path, String before, String after, String remedy, Optional<String> field, Certainty certainty) {
    Difference atMost(Certainty limit) {
        return certainty.compareTo(limit) >= 0 ? this : new Difference(path, before, after, remedy, field, limit);
    }
}
