package bench.explain.graph;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes message bodies in a short notation. The book uses this class too, so it depends only on Jackson. */
public final class Bodies {
    private static final Set<String> PROTOCOL_FIELDS = Set.of("type", "msg_id", "in_reply_to");
    private static final Set<String> STORE_FIELDS = Set.of("key", "value", "from", "to", "create_if_not_exists");

    private Bodies() {}

    /** Returns the fields of a body without {@code type}, {@code msg_id} and {@code in_reply_to}. */
    public static List<Map.Entry<String, JsonNode>> payload(ObjectNode body) {
        return body.properties().stream()
                .filter(field -> !PROTOCOL_FIELDS.contains(field.getKey()))
                .toList();
    }

    public static String message(ObjectNode body) {
        var type = body.path("type").asString("?");
        if (type.equals("error")) {
            return "error " + body.path("code") + ": " + body.path("text").asString("");
        }
        var fields = fields(body);
        return fields.isEmpty() ? type : type + " " + fields;
    }

    /** Returns a reply's payload, or its type if it has none. */
    public static String reply(ObjectNode body) {
        var fields = fields(body);
        return fields.isEmpty() || body.path("type").asString("").equals("error") ? message(body) : fields;
    }

    private static String fields(ObjectNode body) {
        var fields = payload(body);
        if (fields.size() == 1) {
            return value(fields.getFirst().getValue());
        }
        if (body.has("key") && fields.stream().allMatch(field -> STORE_FIELDS.contains(field.getKey()))) {
            return storeRequest(body);
        }
        return fields.stream()
                .map(field -> field.getKey() + " " + value(field.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static String storeRequest(ObjectNode body) {
        var key = value(body.get("key"));
        if (body.has("from") && body.has("to")) {
            return key + ": " + value(body.get("from")) + " → " + value(body.get("to"));
        }
        return body.has("value") ? key + " := " + value(body.get("value")) : key;
    }

    /** Returns JSON in a short notation: {@code [w 6 1] [r 7 nil]}. */
    public static String value(JsonNode value) {
        if (value.isString()) {
            return value.stringValue().contains(" ") ? "\"" + value.stringValue() + "\"" : value.stringValue();
        }
        if (value.isArray()) {
            return array(value);
        }
        if (value.isObject()) {
            return value.properties().stream()
                    .map(entry -> entry.getKey() + ": " + value(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        return value.isNull() ? "nil" : value.toString();
    }

    /** An array of arrays or objects does without its outer brackets. */
    private static String array(JsonNode array) {
        var elements = array.valueStream()
                .map(element -> element.isArray() && isNested(element) ? "[" + value(element) + "]" : value(element))
                .collect(Collectors.joining(" "));
        return isNested(array) ? elements : "[" + elements + "]";
    }

    private static boolean isNested(JsonNode array) {
        return array.valueStream().anyMatch(JsonNode::isContainer);
    }
}
