package bench.explain.flow;

import bench.explain.flow.Memory.Cell;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.why.Taint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A value that nodes copy unchanged: an element of a set, a message in a log, or the content of a register.
 *
 * <p>A shrunk run uses values that nothing else is likely to equal. In other runs a 5 may as well be an offset, a
 * sequence number, or the value of another key. There it counts only next to its key, and only where the recording
 * shows that it was copied. Processes have no recording, so the slots of a message in which they send numbers of their
 * own are left out instead.
 */
final class Literal implements Value {
    /** A run with fewer operations than this is unlikely to have a count or an offset above it. */
    private static final int MAX_COUNT = 700;

    /** Sequence numbers and clocks give themselves away in a node's first messages. */
    private static final int SAMPLED_MESSAGES = 2_000;

    private final EventGraph graph;
    private final TracedMessage request;
    private final long number;
    private final Set<Long> key;
    private final int horizon;
    private final boolean isDistinctive;
    private final Optional<Taint> copies;
    private final Set<String> bookkeepingSlots = new HashSet<>();

    /** Creates the value that a client sent in {@code request}. {@code key} is null if the workload has no keys. */
    Literal(EventGraph graph, TracedMessage request, Object key, long number) {
        this(graph, request, key, number, Integer.MAX_VALUE);
    }

    Literal(EventGraph graph, TracedMessage request, Object key, long number, int horizon) {
        this.graph = graph;
        this.horizon = horizon;
        this.request = request;
        this.number = number;
        this.isDistinctive = number > MAX_COUNT && graph.operations().size() < MAX_COUNT;
        this.key = key == null || isDistinctive ? Set.of() : Occurrence.integersIn(key.toString());
        this.copies = graph.stepAt(request.sent())
                .filter(_ -> !isDistinctive)
                .map(body -> new Taint(graph.recording().orElseThrow(), body, number, true));
        if (!isDistinctive && copies.isEmpty()) {
            findBookkeepingSlots();
        }
    }

    @Override
    public TracedMessage request() {
        return request;
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public boolean mayReach(int event) {
        return copies.map(taint -> taint.reaches(event, graph)).orElse(true);
    }

    @Override
    public int horizon() {
        return horizon;
    }

    @Override
    public int countIn(TracedMessage message) {
        return count(kind(message), Value.payload(message));
    }

    @Override
    public int countIn(Cell cell, JsonNode content) {
        boolean mayBeACounter = !isDistinctive && key.isEmpty() && !content.isContainer();
        return mayBeACounter ? 0 : count(cell.owner(), Value.labelled(cell, content));
    }

    @Override
    public boolean mayBeIn(TracedMessage message) {
        return !Occurrence.find(Value.payload(message), other -> other == number)
                .isEmpty();
    }

    private int count(String kind, JsonNode json) {
        return (int) Occurrence.find(json, other -> other == number).stream()
                .filter(found ->
                        key.isEmpty() || !found.isInName() && found.labels().containsAll(key))
                .filter(found -> !bookkeepingSlots.contains(kind + found.slot()))
                .count();
    }

    /** Messages of one kind have the same slots. All requests to a store, and its replies, are of one kind. */
    private static String kind(TracedMessage message) {
        return Stream.of(message.src(), message.dest())
                .filter(Endpoints::isService)
                .findFirst()
                .orElse(message.type());
    }

    /** Finds the slots in which a node sent a number that it had never received, or one that it counts up. */
    private void findBookkeepingSlots() {
        boolean valuesStartAtOne =
                request.type().equals("send") || request.type().equals("txn");
        Map<String, Set<Long>> received = new HashMap<>();
        for (TracedMessage message :
                graph.messages().stream().limit(SAMPLED_MESSAGES).toList()) {
            Set<Long> known = received.getOrDefault(message.src(), Set.of());
            long next = message.body().path("from").asLong(-1) + 1;
            for (Occurrence found : Occurrence.find(Value.payload(message), _ -> true)) {
                boolean isCount = found.number() == 0 || message.type().equals("cas") && found.number() == next;
                boolean isInvented = !known.contains(found.number()) || isCount && valuesStartAtOne;
                if (isInvented && Endpoints.isNode(message.src())) {
                    bookkeepingSlots.add(kind(message) + found.slot());
                }
                if (!message.deliveries().isEmpty()) {
                    received.computeIfAbsent(message.dest(), _ -> new HashSet<>())
                            .add(found.number());
                }
            }
        }
    }

    @Override
    public String toString() {
        String noun = request.type().equals("commit_offsets") ? "committed offset " : "value ";
        return (isDistinctive ? "" : noun) + number;
    }
}
