package bench.explain.flow;

import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * A value that nodes copy unchanged: an element of a set, a message in a log, or the content of a register.
 *
 * <p>A shrunk run uses values that nothing else is likely to equal. In other runs a 5 may as well be an offset, a
 * sequence number, or the value of another key. There it counts only next to its key, and not in the slots of a message
 * in which nodes send numbers of their own.
 */
final class Literal implements Value {
    /** A run with fewer operations than this is unlikely to have a count or an offset above it. */
    private static final int MAX_COUNT = 700;

    /** Sequence numbers and clocks give themselves away in a node's first messages. */
    private static final int SAMPLED_MESSAGES = 2_000;

    private static final String STORE = "store";

    private final String name;
    private final long number;
    private final Set<Long> key;
    private final boolean isDistinctive;
    private final Set<String> bookkeepingSlots = new HashSet<>();

    /**
     * Creates the value that a client sent in {@code request}.
     *
     * @param key null if the workload has no keys
     * @param noun what sentences call it where the bare number would be unclear
     */
    Literal(EventGraph graph, TracedMessage request, Object key, long number, String noun) {
        this.number = number;
        this.key = key == null ? Set.of() : Occurrence.integersIn(key.toString());
        this.isDistinctive = number > MAX_COUNT && graph.operations().size() < MAX_COUNT;
        this.name = number > MAX_COUNT ? Long.toString(number) : noun + " " + number;
        if (!isDistinctive) {
            findBookkeepingSlots(graph, mayBeZero(graph, request));
        }
    }

    @Override
    public int countIn(TracedMessage message) {
        return count(kind(message), Value.payload(message));
    }

    @Override
    public int countIn(Cell cell, JsonNode content) {
        boolean mayBeACounter = !isDistinctive && key.isEmpty() && !content.isContainer();
        return mayBeACounter ? 0 : count(cell.isInStore() ? STORE : "", Value.labelled(cell, content));
    }

    @Override
    public boolean mayBeIn(TracedMessage message) {
        return !Occurrence.find(Value.payload(message), other -> other == number)
                .isEmpty();
    }

    private int count(String kind, JsonNode json) {
        return (int) Occurrence.find(json, other -> other == number).stream()
                .filter(occurrence -> isDistinctive || key.isEmpty() || isUnderKey(occurrence))
                .filter(occurrence -> !bookkeepingSlots.contains(kind + occurrence.slot()))
                .count();
    }

    private boolean isUnderKey(Occurrence occurrence) {
        return occurrence.form() != Occurrence.Form.IN_NAME
                && occurrence.labels().containsAll(key);
    }

    private static String kind(TracedMessage message) {
        return Endpoints.isService(message.src()) || Endpoints.isService(message.dest()) ? STORE : message.type();
    }

    /** Returns whether some client wrote a 0. If none did, a slot with a 0 in it has offsets or versions. */
    private boolean mayBeZero(EventGraph graph, TracedMessage request) {
        List<String> slots = Occurrence.find(Value.payload(request), other -> other == number).stream()
                .map(Occurrence::slot)
                .toList();
        return graph.operations().stream()
                .flatMap(operation -> operation.requests().stream())
                .filter(other -> other.type().equals(request.type()))
                .flatMap(other -> Occurrence.find(Value.payload(other), any -> any == 0).stream())
                .anyMatch(zero -> zero.form() == Occurrence.Form.NUMBER && slots.contains(zero.slot()));
    }

    /** Finds the slots in which a node sent a number that it cannot have got from a client's write. */
    private void findBookkeepingSlots(EventGraph graph, boolean mayBeZero) {
        Map<String, Set<Long>> received = new HashMap<>();
        List<TracedMessage> sample = graph.messages().stream()
                .filter(message -> !Endpoints.isClient(message.dest()))
                .limit(SAMPLED_MESSAGES)
                .toList();
        for (TracedMessage message : sample) {
            Set<Long> known = received.getOrDefault(message.src(), Set.of());
            for (Occurrence occurrence : Occurrence.find(Value.payload(message), _ -> true)) {
                boolean isInvented = !known.contains(occurrence.number()) || occurrence.number() == 0 && !mayBeZero;
                if (isInvented && Endpoints.isNode(message.src())) {
                    bookkeepingSlots.add(kind(message) + occurrence.slot());
                }
                received.computeIfAbsent(message.dest(), _ -> new HashSet<>()).add(occurrence.number());
            }
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
