package bench.explain;

import bench.explain.graph.Bodies;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sim.event.Event;
import tools.jackson.databind.JsonNode;

/**
 * What the arrival of each message changed, and whether it was late. Where the judge cannot see a node's fields, it
 * assumes that the node keeps the latest message of each type from each sender.
 */
final class Deliveries {
    private static final long LATE_NANOS = 500_000_000;

    /** A field of a node, or a key of a store. */
    private record Cell(String owner, String name) {}

    /**
     * @param previous the event that changed the cell before, or -1
     * @param overwrites false for a field that takes a value it never had, as a clock or a counter does
     */
    private record Write(int event, Cell cell, int previous, boolean overwrites) {}

    private static final class CellHistory {
        private final Set<Object> values = new HashSet<>();
        private Object value;
        private int lastChange = -1;
    }

    private final EventGraph graph;
    private final Set<Cell> readKeys;
    private final Map<Cell, CellHistory> histories = new HashMap<>();
    private final Map<TracedTask, List<Write>> writes = new HashMap<>();
    private final Map<String, Integer> newestByRoute = new HashMap<>();
    private final Set<TracedTask> overtaken = new HashSet<>();

    Deliveries(EventGraph graph) {
        this.graph = graph;
        this.readKeys = graph.messages().stream()
                .filter(message ->
                        Endpoints.isService(message.dest()) && !message.type().equals("write"))
                .map(Deliveries::keyOf)
                .collect(Collectors.toSet());
        int blindFrom =
                graph.idsOf(Event.Unseen.class).findFirst().orElse(graph.trace().looksIntoNodes() ? graph.size() : 0);
        var latestByNode = new HashMap<String, TracedTask>();
        for (int id = 0; id < graph.size(); id++) {
            TracedTask task = graph.taskOf(id).orElse(null);
            switch (graph.event(id)) {
                case Event.Received received -> {
                    latestByNode.put(received.node(), task);
                    addArrival(task, id >= blindFrom);
                }
                case Event.Woke woke -> latestByNode.put(woke.node(), task);
                // A reply changes a node through the task that it resumes.
                case Event.Changed change ->
                    addWrite(
                            id,
                            new Cell(change.node(), change.field()),
                            String.valueOf(change.after()),
                            List.of(task, latestByNode.getOrDefault(change.node(), task)));
                default -> {}
            }
        }
    }

    private static Cell keyOf(TracedMessage request) {
        return new Cell(request.dest(), request.body().path("key").toString());
    }

    private void addArrival(TracedTask delivery, boolean isBlind) {
        TracedMessage message = delivery.message().orElseThrow();
        int newest = newestByRoute.merge(message.route(), message.sent(), Math::max);
        if (newest > message.sent()) {
            overtaken.add(delivery);
        }
        if (isAcceptedUpdate(message, delivery) && readKeys.contains(keyOf(message))) {
            JsonNode value = message.body().path(message.type().equals("cas") ? "to" : "value");
            addWrite(delivery.start(), keyOf(message), value, List.of(delivery));
        } else if (isBlind && Endpoints.isNode(message.dest())) {
            var cell = new Cell(
                    message.dest(),
                    message.src() + message.type() + keyOf(message).name());
            addWrite(delivery.start(), cell, Bodies.payload(message.body()), List.of(delivery));
        }
    }

    private static boolean isAcceptedUpdate(TracedMessage request, TracedTask delivery) {
        return Endpoints.isService(request.dest())
                && request.replies().stream()
                        .skip(request.deliveries().indexOf(delivery))
                        .limit(1)
                        .anyMatch(reply -> RunOutline.STORE_UPDATES.contains(reply.type()));
    }

    private void addWrite(int event, Cell cell, Object value, List<TracedTask> causes) {
        CellHistory history = histories.computeIfAbsent(cell, _ -> new CellHistory());
        if (value.equals(history.value) && !(graph.event(event) instanceof Event.Changed)) {
            return;
        }
        boolean isNewValue = history.values.add(value);
        var write = new Write(event, cell, history.lastChange, !isNewValue || Endpoints.isService(cell.owner()));
        history.value = value;
        history.lastChange = event;
        causes.forEach(
                task -> writes.computeIfAbsent(task, _ -> new ArrayList<>()).add(write));
    }

    /** Returns the events at which a delivery changed its receiver. */
    List<Integer> changesBy(TracedTask delivery) {
        return writes.getOrDefault(delivery, List.of()).stream()
                .map(Write::event)
                .toList();
    }

    /** Whether a message took long, was hit by a fault, or arrived after a newer one from the same sender. */
    boolean isLate(TracedTask delivery) {
        TracedMessage message = delivery.message().orElseThrow();
        boolean isOriginal = message.deliveries().size() > 1 && !isCopy(delivery);
        return isSlow(delivery)
                || overtaken.contains(delivery)
                || message.fault().isPresent() && !isOriginal;
    }

    boolean isSlow(TracedTask delivery) {
        return graph.nanos(delivery.start())
                        - graph.nanos(delivery.message().orElseThrow().sent())
                > LATE_NANOS;
    }

    static boolean isCopy(TracedTask delivery) {
        return delivery != delivery.message().orElseThrow().deliveries().getFirst();
    }

    /** Whether a repeat changes only what the message before it changed, and overwrites nobody else's change. */
    boolean addsNothing(TracedMessage repeat, TracedMessage before) {
        Set<Cell> cells = writesOf(before).map(Write::cell).collect(Collectors.toSet());
        Set<Integer> own = Stream.concat(writesOf(before), writesOf(repeat))
                .map(Write::event)
                .collect(Collectors.toSet());
        return writesOf(repeat)
                .allMatch(write ->
                        cells.contains(write.cell()) && (!write.overwrites() || own.contains(write.previous())));
    }

    private Stream<Write> writesOf(TracedMessage request) {
        return Stream.concat(Stream.of(request), request.replies().stream())
                .flatMap(message -> message.deliveries().stream())
                .flatMap(delivery -> writes.getOrDefault(delivery, List.of()).stream());
    }
}
