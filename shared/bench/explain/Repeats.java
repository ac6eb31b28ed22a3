package bench.explain;

import bench.explain.graph.Bodies;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import sim.fault.Act;
import tools.jackson.databind.JsonNode;

/**
 * Groups the messages that repeat each other: they have the same route, content and result, and serve the same request
 * of a client, or none. A field with more values than the operations can explain, such as a timestamp, is ignored.
 */
final class Repeats {
    /** A field may have a value for each operation, and this many more. */
    private static final int SPARE_VALUES = 2;

    private record Series(String route, String type, JsonNode key, Optional<TracedMessage> origin) {
        static Series of(TracedMessage message) {
            return new Series(message.route(), message.type(), message.body().path("key"), message.origin());
        }
    }

    private record Field(Series series, String name, boolean isOfReply) {}

    private record Content(Series series, Map<Field, JsonNode> fields) {}

    private record Result(List<Act> faults, Optional<Content> reply) {}

    private final Map<Field, Set<JsonNode>> values = new HashMap<>();
    private final int maxValues;
    private final Set<Integer> marks;

    private Repeats(int maxValues, Set<Integer> marks) {
        this.maxValues = maxValues;
        this.marks = marks;
    }

    /**
     * @param marks the sends of which no field is ignored, because the diagnosis may quote it
     * @param doesTheSame whether a repeat has the effect of the message before it
     */
    static List<List<TracedMessage>> of(
            List<TracedMessage> messages,
            EventGraph graph,
            Set<Integer> marks,
            BiPredicate<TracedMessage, TracedMessage> doesTheSame) {
        var repeats = new Repeats(graph.mainOperations().size() + SPARE_VALUES, marks);
        for (TracedMessage message : messages) {
            repeats.count(message);
            message.replies().forEach(repeats::count);
        }
        var groups = new ArrayList<List<TracedMessage>>();
        var latest = new HashMap<Content, List<TracedMessage>>();
        for (TracedMessage message : messages) {
            Content content = repeats.content(message);
            List<TracedMessage> group = latest.get(content);
            if (group == null
                    || !repeats.result(group.getLast()).equals(repeats.result(message))
                    || repeats.needsOwnRow(message)
                    || !doesTheSame.test(message, group.getLast())) {
                group = new ArrayList<>();
                groups.add(group);
                latest.put(content, group);
            }
            group.add(message);
        }
        return groups;
    }

    /** A mark must stand at the time of its message, unless that was dropped like the ones before it. */
    private boolean needsOwnRow(TracedMessage message) {
        return marks.contains(message.sent()) && !message.deliveries().isEmpty();
    }

    private void count(TracedMessage message) {
        fields(message)
                .forEach((field, value) ->
                        values.computeIfAbsent(field, _ -> new HashSet<>()).add(value));
    }

    private Content content(TracedMessage message) {
        Map<Field, JsonNode> fields = fields(message);
        if (!marks.contains(message.request().orElse(message).sent())) {
            fields.keySet().removeIf(field -> values.get(field).size() > maxValues);
        }
        return new Content(Series.of(message), fields);
    }

    private Result result(TracedMessage message) {
        Optional<TracedMessage> reply = message.replies().stream().findFirst();
        var faults = new ArrayList<>(message.faults());
        reply.map(TracedMessage::faults).ifPresent(faults::addAll);
        return new Result(faults, reply.map(this::content));
    }

    private static Map<Field, JsonNode> fields(TracedMessage message) {
        var series = Series.of(message.request().orElse(message));
        var fields = new HashMap<Field, JsonNode>();
        for (Map.Entry<String, JsonNode> field : Bodies.payload(message.body())) {
            fields.put(new Field(series, field.getKey(), message.isReply()), field.getValue());
        }
        return fields;
    }
}
