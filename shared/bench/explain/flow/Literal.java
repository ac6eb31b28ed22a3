package bench.explain.flow;

import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A value that nodes copy unchanged: an element of a set, a message in a log, or the content of a register.
 *
 * <p>A shrunk run uses values that nothing else is likely to equal. In other runs a 5 may as well be a sequence number,
 * or the value of another key. There it counts only next to its key, and only in the parts of a message in which nodes
 * pass on numbers that they have received.
 */
final class Literal implements Value {
    /** Sequence numbers and clocks give themselves away in a node's first messages. */
    private static final int SAMPLED_MESSAGES = 2_000;

    /** A run with fewer operations than this is unlikely to have a count or an offset above it. */
    private static final int MAX_COUNT = 700;

    private final String name;
    private final long number;
    private final Set<Long> key;
    private final boolean isDistinctive;
    private final Set<String> bookkeepingSlots;

    /** Creates a value. {@code key} is null if the workload has no keys. */
    Literal(EventGraph graph, long number, Object key) {
        this(graph, number, key, Long.toString(number));
    }

    /** Creates a value that sentences call {@code name}. */
    Literal(EventGraph graph, long number, Object key, String name) {
        this.name = name;
        this.number = number;
        this.key = key == null ? Set.of() : Occurrence.integersIn(key.toString());
        this.isDistinctive = number > MAX_COUNT && graph.operations().size() < MAX_COUNT;
        this.bookkeepingSlots = isDistinctive ? Set.of() : bookkeepingSlots(graph);
    }

    @Override
    public int countIn(TracedMessage message) {
        return (int) occurrences(Value.payload(message))
                .filter(occurrence -> !bookkeepingSlots.contains(message.type() + occurrence.slot()))
                .count();
    }

    @Override
    public int countIn(Cell cell, JsonNode content) {
        boolean mayBeACounter = !isDistinctive && key.isEmpty() && !content.isContainer();
        return mayBeACounter
                ? 0
                : (int) occurrences(Value.labelled(cell, content)).count();
    }

    private Stream<Occurrence> occurrences(JsonNode json) {
        return Occurrence.find(json, other -> other == number).stream()
                .filter(occurrence -> isDistinctive || key.isEmpty() || isUnderKey(occurrence));
    }

    private boolean isUnderKey(Occurrence occurrence) {
        return occurrence.form() != Occurrence.Form.IN_NAME
                && occurrence.labels().containsAll(key);
    }

    /** Returns the slots in which a node sent a peer a number that it had never received. */
    private static Set<String> bookkeepingSlots(EventGraph graph) {
        Map<String, Set<Long>> received = new HashMap<>();
        Set<String> slots = new HashSet<>();
        int sampled = 0;
        for (TracedMessage message : graph.messages()) {
            if (sampled == SAMPLED_MESSAGES) {
                break;
            }
            if (Endpoints.isClient(message.dest())) {
                continue;
            }
            sampled++;
            Set<Long> known = received.getOrDefault(message.src(), Set.of());
            for (Occurrence occurrence : Occurrence.find(Value.payload(message), _ -> true)) {
                if (message.isBetweenNodes() && !known.contains(occurrence.number())) {
                    slots.add(message.type() + occurrence.slot());
                }
                received.computeIfAbsent(message.dest(), _ -> new HashSet<>()).add(occurrence.number());
            }
        }
        return slots;
    }

    @Override
    public String toString() {
        return name;
    }
}
