package bench.explain.flow;

import bench.explain.graph.Bodies;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import node.Json;
import sim.event.Event;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The history of every cell in a run. Fields come from the trace's state changes. The keys of a store come from
 * replaying the requests that the store accepted, so they are known for processes too.
 */
final class Memory {
    /** A place that holds data: a node's field, such as {@code logs[9].entries}, or a key of a key-value service. */
    record Cell(String owner, String name) {
        boolean isInStore() {
            return Endpoints.isService(owner);
        }

        /** Returns the Java fields on the way to this cell: {@code logs} and {@code entries}. */
        List<String> fields() {
            return List.of(name.replaceAll("\\[.*?](?=\\.|\\[|$)", "").split("\\."));
        }

        @Override
        public String toString() {
            return isInStore() ? "key " + Words.quote(name) + " of " + owner : Words.quote(name);
        }
    }

    /**
     * A change of a cell. A cell that does not exist has a missing node as its content.
     *
     * @param time the event at which the change took effect
     * @param event the event in which {@code node} caused it: the change of a field, or the request to the store
     */
    record Write(int time, int event, String node, Cell cell, JsonNode before, JsonNode after) {}

    /** A read that a store served at the event {@code time}, and the last write to the key before that. */
    record StoreRead(int time, TracedMessage request, Cell cell, JsonNode returned, Optional<Write> latest) {
        boolean isStale() {
            return latest.isPresent() && !latest.get().after().equals(returned);
        }
    }

    private static final JsonNode ABSENT = MissingNode.getInstance();

    private final EventGraph graph;
    private final List<Write> writes = new ArrayList<>();
    private final Map<Cell, List<Write>> writesByCell = new HashMap<>();
    private final List<StoreRead> reads = new ArrayList<>();
    private final Map<String, JsonNode> parsed = new HashMap<>();

    Memory(EventGraph graph) {
        this.graph = graph;
        for (int id = 0; id < graph.size(); id++) {
            if (graph.event(id) instanceof Event.Changed changed) {
                var cell = new Cell(changed.node(), changed.field());
                add(new Write(id, id, changed.node(), cell, json(changed.before()), json(changed.after())));
            } else if (graph.event(id) instanceof Event.Received received && Endpoints.isService(received.node())) {
                replay(id, graph.message(received.message()));
            }
        }
    }

    EventGraph graph() {
        return graph;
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

    /** Returns whether a node synced its disk or wrote to a store between two events. */
    boolean mayHaveSaved(String node, int after, int before) {
        Stream<Integer> toStores =
                writes.stream().filter(write -> write.cell().isInStore()).map(Write::event);
        return Stream.concat(graph.idsOf(Event.Synced.class).boxed(), toStores)
                .anyMatch(
                        id -> after < id && id < before && graph.endpointOf(id).equals(Optional.of(node)));
    }

    /** Returns {@code n0 changed `sum` from 10 to 20 in a background task}. */
    String describe(Write write) {
        return write.node() + " changed " + write.cell() + fromTo(write) + " " + during(write.event());
    }

    /** Returns {@code " from 10 to 20"}. */
    static String fromTo(Write write) {
        return " from " + content(changedPart(write.before(), write.after())) + " to "
                + content(changedPart(write.after(), write.before()));
    }

    /** Returns what the node was doing: {@code while handling n1's `gossip`}, {@code in a background task}. */
    String during(int event) {
        Optional<TracedTask> task = graph.taskOf(event);
        Optional<String> handling =
                task.flatMap(TracedTask::message).map(cause -> "while handling " + Words.name(cause));
        return handling.orElse(task.isPresent() ? "in a background task" : graph.when(event));
    }

    /** Leaves out the fields that two long objects have in common, so that the difference is not cut off. */
    private static JsonNode changedPart(JsonNode value, JsonNode other) {
        if (!(value instanceof ObjectNode object) || Bodies.value(value).length() <= Words.WIDTH) {
            return value;
        }
        ObjectNode part = object.deepCopy();
        part.properties().removeIf(field -> field.getValue().equals(other.get(field.getKey())));
        return part.isEmpty() ? value : part;
    }

    static String content(JsonNode content) {
        return content.isMissingNode() ? "nothing" : Words.oneLine(Bodies.value(content), Words.WIDTH);
    }

    /** Returns the key that a request to a store names. */
    static Cell keyOf(TracedMessage request) {
        JsonNode key = request.body().path("key");
        return new Cell(request.dest(), key.isString() ? key.stringValue() : key.toString());
    }

    /** Returns the value that a request asks a store to write, or a missing node if it is a read. */
    static JsonNode valueOf(TracedMessage request) {
        return request.body().path(request.type().equals("cas") ? "to" : "value");
    }

    private void replay(int time, TracedMessage request) {
        Cell cell = keyOf(request);
        JsonNode value = valueOf(request);
        Optional<Write> latest = writesTo(cell).reversed().stream().findFirst();
        // seq-kv may accept a cas that changes nothing on an old state of the key.
        boolean changesNothing =
                latest.isPresent() && value.equals(request.body().path("from"));
        request.replies().stream()
                .filter(reply -> reply.sent() > time)
                .findFirst()
                .ifPresent(reply -> {
                    if (request.type().equals("read")) {
                        reads.add(
                                new StoreRead(time, request, cell, reply.body().path("value"), latest));
                    } else if (!value.isMissingNode() && !reply.isError() && !changesNothing) {
                        JsonNode before = latest.map(Write::after).orElse(ABSENT);
                        add(new Write(time, request.sent(), request.src(), cell, before, value));
                    }
                });
    }

    private void add(Write write) {
        writes.add(write);
        writesByCell.computeIfAbsent(write.cell(), _ -> new ArrayList<>()).add(write);
    }

    /** A trace records a field as text, or as a list of texts. Records and numbers in it are JSON. */
    JsonNode json(Object state) {
        if (state instanceof List<?> list) {
            List<JsonNode> elements = list.stream().map(this::json).toList();
            return Json.MAPPER.createArrayNode().addAll(elements);
        }
        return state == null ? ABSENT : parsed.computeIfAbsent(state.toString(), Memory::parse);
    }

    private static JsonNode parse(String text) {
        try {
            return Json.MAPPER.readTree(text);
        } catch (JacksonException notJson) {
            return StringNode.valueOf(text);
        }
    }
}
