package bench.explain.flow;

import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
import bench.world.faults.Effect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import node.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.StringNode;

/**
 * The history of every cell in a run. Fields come from the trace's state changes. The keys of a store come from
 * replaying the requests that the store accepted, so they are known for processes too.
 */
final class Memory {
    private static final JsonNode ABSENT = MissingNode.getInstance();

    private final EventGraph graph;
    private final List<Write> writes = new ArrayList<>();
    private final Map<Cell, List<Write>> writesByCell = new HashMap<>();
    private final List<StoreRead> reads = new ArrayList<>();
    private final Map<String, List<Integer>> crashes = new HashMap<>();
    private final Map<String, JsonNode> parsed = new HashMap<>();
    private final Set<String> queryTypes;

    Memory(EventGraph graph) {
        this.graph = graph;
        for (int id = 0; id < graph.size(); id++) {
            switch (graph.event(id)) {
                case Event.Changed changed -> {
                    var cell = new Cell(changed.node(), changed.field());
                    add(new Write(id, id, changed.node(), cell, json(changed.before()), json(changed.after())));
                }
                case Event.Received received
                when Endpoints.isService(received.node()) ->
                    replay(graph.taskOf(id).orElseThrow());
                case Event.Began began
                when began.act().effect() instanceof Effect.Crash(String node) ->
                    crashes.computeIfAbsent(node, _ -> new ArrayList<>()).add(id);
                default -> {}
            }
        }
        this.queryTypes = seesFields() ? findQueryTypes() : Set.of();
    }

    EventGraph graph() {
        return graph;
    }

    /** Returns whether the trace has every change of the nodes' fields. If not, no change proves nothing. */
    boolean seesFields() {
        return graph.trace().looksIntoNodes() && !graph.trace().isFromWire();
    }

    List<Write> writes() {
        return writes;
    }

    List<Write> writesTo(Cell cell) {
        return writesByCell.getOrDefault(cell, List.of());
    }

    List<StoreRead> reads() {
        return reads;
    }

    /** Returns the first crash of a node between two events. */
    Optional<Integer> crash(String node, int after, int before) {
        return crashes.getOrDefault(node, List.of()).stream()
                .filter(id -> after < id && id < before)
                .findFirst();
    }

    /**
     * Returns whether a message only asks a peer for data: its type is answered with a collection, and never changes a
     * field. A value in such a message is a cursor, not an update.
     */
    boolean isQuery(TracedMessage message) {
        return message.isBetweenNodes() && queryTypes.contains(message.type());
    }

    private Set<String> findQueryTypes() {
        Set<String> types = new HashSet<>();
        for (TracedMessage message : graph.messages()) {
            boolean isAnswer = message.isBetweenNodes()
                    && Value.payload(message).valueStream().anyMatch(JsonNode::isContainer);
            message.request().filter(_ -> isAnswer).ifPresent(request -> types.add(request.type()));
        }
        for (Write write : writes) {
            graph.taskOf(write.event()).flatMap(TracedTask::message).ifPresent(cause -> types.remove(cause.type()));
        }
        graph.operations().forEach(operation -> operation.requests().forEach(request -> types.remove(request.type())));
        return types;
    }

    /** Returns the key that a request to a store names. */
    static Cell keyOf(TracedMessage request) {
        JsonNode key = request.body().path("key");
        return new Cell(request.dest(), key.isString() ? key.stringValue() : key.toString());
    }

    /** Returns the value that a request asks a store to write, or a missing node if it is a read. */
    static JsonNode valueOf(TracedMessage request) {
        return switch (request.type()) {
            case "write" -> request.body().path("value");
            case "cas" -> request.body().path("to");
            default -> ABSENT;
        };
    }

    private void replay(TracedTask delivery) {
        TracedMessage request = delivery.message().orElseThrow();
        Cell cell = keyOf(request);
        Optional<Write> latest = writesTo(cell).reversed().stream().findFirst();
        Optional<TracedMessage> reply = request.replies().stream()
                .filter(answer -> answer.sent() > delivery.start())
                .findFirst();
        JsonNode value = valueOf(request);
        if (reply.isEmpty()) {
            return;
        }
        if (request.type().equals("read")) {
            reads.add(new StoreRead(
                    delivery.start(), request, cell, reply.get().body().path("value"), latest));
        } else if (!value.isMissingNode() && !reply.get().isError()) {
            // seq-kv may accept a cas that changes nothing on an old state of the key.
            boolean changesNothing =
                    latest.isPresent() && value.equals(request.body().path("from"));
            if (!changesNothing) {
                JsonNode before = latest.map(Write::after).orElse(ABSENT);
                add(new Write(delivery.start(), request.sent(), request.src(), cell, before, value));
            }
        }
    }

    private void add(Write write) {
        writes.add(write);
        writesByCell.computeIfAbsent(write.cell(), _ -> new ArrayList<>()).add(write);
    }

    /** A trace records a field as text, or as a list of texts. Records and numbers in it are JSON. */
    private JsonNode json(Object state) {
        return switch (state) {
            case null -> ABSENT;
            case List<?> list ->
                Json.MAPPER
                        .createArrayNode()
                        .addAll(list.stream().map(this::json).toList());
            default -> parsed.computeIfAbsent(state.toString(), Memory::parse);
        };
    }

    private static JsonNode parse(String text) {
        try {
            return text.isBlank() ? StringNode.valueOf(text) : Json.MAPPER.readTree(text);
        } catch (JacksonException notJson) {
            return StringNode.valueOf(text);
        }
    }
}
