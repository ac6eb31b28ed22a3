package sim.service;

import java.util.Map;
import java.util.Optional;
import node.Json;
import node.Message;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the world offers to its nodes, as Maelstrom's {@code service.clj} has it. It takes every message for a request, whoever
 * sent it, and nobody sends it an {@code init}.
 */
public interface Service {
    /**
     * Carries out a request, at once.
     *
     * @param client who asks
     * @param request the message's body; a field that is missing counts as null
     * @return the body of the answer, which does not say yet what it answers; nothing where the type is unknown, since
     *     Maelstrom's services fail then and stay silent
     */
    Optional<ObjectNode> handle(String client, ObjectNode request);

    /** What {@link #handle} answers to {@code request}, as a message. */
    default Optional<Message> answer(Message request) {
        return handle(request.src(), request.body()).map(body -> {
            body.set("in_reply_to", request.body().get("msg_id")); // null where it has none, and still sent
            return new Message(request.dest(), request.src(), body);
        });
    }

    /** Returns, by name, the parts of the state that a request may have changed. The cluster view shows them. */
    default Map<String, JsonNode> stateAfter(ObjectNode request) {
        return Map.of();
    }

    /** A body of nothing but its type. */
    static ObjectNode body(String type) {
        return Json.MAPPER.createObjectNode().put("type", type);
    }
}
