package bench.explain.limits;

import bench.explain.graph.Bodies;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sim.event.Event;
import tools.jackson.databind.JsonNode;

/**
 * Which message first brought each broadcast value to each node.
 *
 * <p>Values are small integers, and so are counts and sequence numbers. They are told apart by provenance: a field of a
 * message type carries values only if no node ever put a number into it that the node had not received before.
 */
final class ValueSpread {
    private record Arrival(String node, int value) {}

    private final EventGraph graph;
    private final Set<String> rejectedFields = new HashSet<>();
    private final Map<String, BitSet> known = new HashMap<>();
    private final Map<Arrival, Integer> firstArrivals = new HashMap<>();

    ValueSpread(EventGraph graph) {
        this.graph = graph;
        int rejected;
        do {
            rejected = rejectedFields.size();
            replay(); // rejecting one field can take away the provenance of another
        } while (rejectedFields.size() > rejected);
    }

    private void replay() {
        known.clear();
        firstArrivals.clear();
        Map<Integer, BitSet> carried = new HashMap<>();
        for (int id = 0; id < graph.size(); id++) {
            if (graph.event(id) instanceof Event.Sent sent) {
                carried.put(sent.message(), values(graph.message(sent.message())));
            } else if (graph.event(id) instanceof Event.Received received) {
                var news = (BitSet) carried.get(received.message()).clone();
                news.andNot(knownBy(received.node()));
                knownBy(received.node()).or(news);
                for (int value : news.stream().toArray()) {
                    firstArrivals.put(new Arrival(received.node(), value), id);
                }
            }
        }
    }

    private BitSet values(TracedMessage message) {
        var values = new BitSet();
        if (message.isBetweenServers()) {
            for (Map.Entry<String, JsonNode> field : Bodies.payload(message.body())) {
                collect(field.getValue(), message.type() + "." + field.getKey(), knownBy(message.src()), values);
            }
        } else if (Endpoints.isClient(message.src())
                && message.body().path("message").isInt()) {
            values.set(message.body().get("message").intValue());
        }
        return values;
    }

    private void collect(JsonNode json, String field, BitSet available, BitSet values) {
        if (json.isArray()) {
            json.forEach(element -> collect(element, field, available, values));
        } else if (json.isObject()) {
            json.forEachEntry((name, child) -> collect(child, field + "." + name, available, values));
        } else if (!json.isInt() || json.intValue() < 0 || !available.get(json.intValue())) {
            rejectedFields.add(field);
        } else if (!rejectedFields.contains(field)) {
            values.set(json.intValue());
        }
    }

    private BitSet knownBy(String node) {
        return known.computeIfAbsent(node, _ -> new BitSet());
    }

    int countIn(TracedMessage message) {
        return values(message).cardinality();
    }

    /** Returns the event that first delivered a value to a node. */
    Optional<Integer> firstArrival(String node, int value) {
        return Optional.ofNullable(firstArrivals.get(new Arrival(node, value)));
    }

    /** Returns the messages that delivered a value that their receiver lacked. */
    Set<TracedMessage> informative() {
        Set<TracedMessage> messages = new HashSet<>();
        firstArrivals.values().forEach(id -> graph.messageOf(id).ifPresent(messages::add));
        return messages;
    }

    /** Returns whether every value was seen to reach every node. It is not if nodes encode values, say as bits. */
    boolean isComplete() {
        return graph.operations().stream()
                        .map(each -> knownBy(each.server()))
                        .distinct()
                        .count()
                == 1;
    }
}
