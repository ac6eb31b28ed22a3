package bench.explain.limits;

import bench.checker.set.SetAction;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.trace.Event;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Which broadcast values each message carries, and which message first brought each value to each node.
 *
 * <p>Values are small integers, and so are counts and sequence numbers. They are told apart by provenance: a field of a
 * message type carries values only if no node ever put a number into it that the node had not received before. A
 * counter fails that test within the first few messages.
 */
final class ValueSpread {
    /** A position in the JSON of one message type. The elements of an array share one. */
    private static final class Field {
        private final Map<String, Field> children = new HashMap<>();
        private boolean carriesValues = true;

        Field child(String name) {
            return children.computeIfAbsent(name, _ -> new Field());
        }
    }

    private record Arrival(String node, int value) {}

    private final EventGraph graph;
    private final Field types = new Field();
    private final Map<String, BitSet> known = new HashMap<>();
    private final Map<Arrival, Integer> firstArrivals = new HashMap<>();
    private final Map<TracedMessage, BitSet> carried = new HashMap<>();
    private final BitSet informative = new BitSet(); // by message number
    private boolean hasRejectedAField;

    ValueSpread(EventGraph graph) {
        this.graph = graph;
        do {
            replay(); // rejecting one field can take away the provenance of another
        } while (hasRejectedAField);
    }

    private void replay() {
        hasRejectedAField = false;
        known.clear();
        firstArrivals.clear();
        informative.clear();
        for (int id = 0; id < graph.size(); id++) {
            if (graph.event(id) instanceof Event.Sent sent) {
                send(graph.message(sent.message()));
            } else if (graph.event(id) instanceof Event.Received received) {
                receive(graph.message(received.message()), id);
            }
        }
    }

    private void send(TracedMessage message) {
        var values = new BitSet();
        if (message.isBetweenServers()) {
            Field type = types.child(message.type());
            for (Map.Entry<String, JsonNode> field : Phrases.payload(message.body())) {
                collect(field.getValue(), type.child(field.getKey()), knownBy(message.src()), values);
            }
        } else if (Endpoints.isClient(message.src())
                && message.body().path("message").isInt()) {
            values.set(message.body().get("message").intValue());
        }
        carried.put(message, values);
        informative.set(
                message.number(),
                message.deliveries().isEmpty() && !news(message).isEmpty());
    }

    private void collect(JsonNode json, Field field, BitSet available, BitSet values) {
        if (json.isNumber()) {
            collect(json.isInt() ? json.intValue() : -1, field, available, values);
        } else if (json.isArray()) {
            json.forEach(element -> collect(element, field, available, values));
        } else {
            json.forEachEntry((name, child) -> collect(child, field.child(name), available, values));
        }
    }

    private void collect(int number, Field field, BitSet available, BitSet values) {
        if (!field.carriesValues) {
            return;
        }
        if (number >= 0 && available.get(number)) {
            values.set(number);
        } else {
            field.carriesValues = false;
            hasRejectedAField = true;
        }
    }

    private void receive(TracedMessage message, int event) {
        BitSet news = news(message);
        if (!news.isEmpty()) {
            informative.set(message.number());
            knownBy(message.dest()).or(news);
            news.stream().forEach(value -> firstArrivals.put(new Arrival(message.dest(), value), event));
        }
    }

    private BitSet news(TracedMessage message) {
        var news = (BitSet) values(message).clone();
        news.andNot(knownBy(message.dest()));
        return news;
    }

    private BitSet knownBy(String node) {
        return known.computeIfAbsent(node, _ -> new BitSet());
    }

    BitSet values(TracedMessage message) {
        return carried.get(message);
    }

    /** Returns whether a message had a value that its receiver lacked. */
    boolean isInformative(TracedMessage message) {
        return informative.get(message.number());
    }

    /** Returns the event that first delivered a value to a node. */
    Optional<Integer> firstArrival(String node, int value) {
        return Optional.ofNullable(firstArrivals.get(new Arrival(node, value)));
    }

    /**
     * Returns whether these messages account for every value in each node's last read. They do not if the nodes encode
     * the values, for example as ranges or bits, and then nothing may be concluded from a value's absence.
     */
    boolean isComplete() {
        Map<String, List<?>> lastReads = new HashMap<>();
        for (TracedOperation operation : graph.operations()) {
            if (operation.completed().isPresent()
                    && operation.operation().action() instanceof SetAction.Read(List<?> values)
                    && values != null) {
                lastReads.put(operation.server(), values);
            }
        }
        return lastReads.entrySet().stream()
                .allMatch(read -> read.getValue().stream()
                        .allMatch(value -> value instanceof Number number
                                && firstArrival(read.getKey(), number.intValue())
                                        .isPresent()));
    }
}
