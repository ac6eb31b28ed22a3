//SOURCES ServiceNode.java

import java.time.Instant;
import java.util.Optional;
import node.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A client's request as it stands in the log of a service.
 *
 * @param request has the name of the request's type, and its fields as the one argument
 * @param time that of a majority's clocks, when the leader appended the entry
 * @param sentAfter see {@link SessionExpiry}. A call of format 1 has none, and expires no sessions.
 * @param checksum of the JSON that a client has sent in its own session, to tell a retry from another request
 */
record ServiceCall(Operation request, Instant time, Optional<Long> sentAfter, long checksum) {
    /** The names of the operations. A change to their fields needs a new number, so that no node misreads a log. */
    private static final String FORMAT_1 = "service call, format 1";

    private static final String FORMAT_2 = "service call, format 2";

    static Optional<ServiceCall> in(Command command) {
        Operation operation = command.operation();
        if (!operation.name().equals(FORMAT_1) && !operation.name().equals(FORMAT_2)) {
            return Optional.empty();
        }
        JsonNode call = operation.arguments().getFirst();
        return Optional.of(new ServiceCall(
                Operation.of(call.get("type").stringValue(), call.get("request")),
                Instant.ofEpochMilli(call.get("time_millis").longValue()),
                call.optional("sent_after").map(JsonNode::longValue),
                call.path("checksum").asLong(0)));
    }

    /** Builds the tree directly, so that the request in it is not converted again. */
    Operation toOperation() {
        ObjectNode call = Json.MAPPER.createObjectNode().put("type", request.name());
        call.set("request", request.arguments().getFirst());
        call.put("time_millis", time.toEpochMilli());
        call.put("sent_after", sentAfter.orElseThrow());
        if (checksum != 0) {
            call.put("checksum", checksum);
        }
        return Operation.of(FORMAT_2, call);
    }

    ServiceCall at(Instant timeOfMajority) {
        return new ServiceCall(request, timeOfMajority, sentAfter, checksum);
    }
}
