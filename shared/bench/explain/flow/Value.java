package bench.explain.flow;

import bench.explain.finding.Facts;
import bench.explain.flow.Memory.Cell;
import bench.explain.graph.Bodies;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.why.WhyNot;
import java.util.Optional;
import node.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What a client wrote, and how to recognise it in messages and cells. {@code toString} names it in a sentence. */
interface Value {
    /** Returns the request in which the client wrote it. */
    TracedMessage request();

    /** Returns the number in that request. */
    long number();

    /** Returns nothing if the run has no recording. */
    default Optional<WhyNot> whyNot(EventGraph graph, Facts facts) {
        return graph.recording().map(_ -> new WhyNot(graph, facts, request(), number(), toString()));
    }

    /** Returns how many times a message contains the value. */
    int countIn(TracedMessage message);

    /** Returns how many times a cell with this content contains the value. */
    int countIn(Cell cell, JsonNode content);

    /** Returns whether a message has something that looks like the value, even if it does not count as the value. */
    default boolean mayBeIn(TracedMessage message) {
        return countIn(message) > 0;
    }

    /** Returns false if what looks like the value in an event's message or change cannot be traced back to it. */
    default boolean mayReach(int event) {
        return true;
    }

    /** Returns the event from which on the same value may come from other clients, and so is no longer followed. */
    default int horizon() {
        return Integer.MAX_VALUE;
    }

    /** Returns the data in a message: no message ids, and of a cas to a store only the new value. */
    static JsonNode payload(TracedMessage message) {
        if (Endpoints.isService(message.dest())) {
            return labelled(Memory.keyOf(message), Memory.valueOf(message));
        }
        if (Endpoints.isService(message.src()) && message.request().isPresent()) {
            return labelled(
                    Memory.keyOf(message.request().get()), message.body().path("value"));
        }
        ObjectNode payload = Json.MAPPER.createObjectNode();
        if (!message.isError()) {
            Bodies.payload(message.body()).forEach(field -> payload.set(field.getKey(), field.getValue()));
        }
        return payload;
    }

    /** Returns a cell's content under the cell's name, because the name may contain a key or the value itself. */
    static JsonNode labelled(Cell cell, JsonNode content) {
        ObjectNode labelled = Json.MAPPER.createObjectNode();
        return content.isMissingNode() ? labelled : labelled.set(cell.name(), content);
    }
}
