package bench.checker.linearizable;

import bench.history.Op;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Objects;
import node.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * The action in a history that a {@link StateMachine} judges.
 *
 * @param reply null unless the operation has succeeded
 */
public record Exchange(Object request, Object reply) implements Op.Named {
    /** Returns the invocation of a request. */
    public static Exchange of(Object request) {
        return new Exchange(request, null);
    }

    @Override
    public String operationName() {
        return Json.typeOf(request.getClass());
    }

    /** Like other actions, an exchange has one value in reports and files: the request's fields, then the reply's. */
    @JsonValue
    JsonNode toJson() {
        ArrayNode fields = Json.MAPPER.createArrayNode();
        Json.MAPPER.valueToTree(request).forEach(fields::add);
        Json.MAPPER.valueToTree(reply).forEach(fields::add);
        return Json.MAPPER.createObjectNode().set("value", fields.size() > 1 ? fields : fields.get(0));
    }

    /** Two runs of one seed must have equal histories, even if a message has an array or a class without equals. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Exchange that
                && request.getClass() == that.request.getClass()
                && sendAlike(request, that.request)
                && sendAlike(reply, that.reply);
    }

    private static boolean sendAlike(Object one, Object other) {
        return Objects.equals(one, other) || Json.MAPPER.valueToTree(one).equals(Json.MAPPER.valueToTree(other));
    }

    @Override
    public int hashCode() {
        return request.getClass().getName().hashCode();
    }

    @Override
    public String toString() {
        return Values.show(request) + (reply == null ? "" : " -> " + Values.show(reply));
    }
}
