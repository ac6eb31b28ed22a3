package sim.engine;

import java.util.Map;
import node.Json;
import node.Message;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Computes the length of the line that the kernel writes for a message. Writing it would slow down every run. */
public final class WireSize {
    private static final int FRAME = "{\"src\":,\"dest\":,\"body\":}\n".length();

    /** A pair of quotes, brackets or braces. */
    private static final int DELIMITERS = 2;

    private WireSize() {}

    public static long of(Message message) {
        return FRAME + ofText(message.src()) + ofText(message.dest()) + ofValue(message.body());
    }

    private static long ofValue(JsonNode value) {
        if (value instanceof IntNode number) {
            return ofInteger(number.intValue());
        } else if (value instanceof StringNode text) {
            return ofText(text.stringValue());
        } else if (value instanceof ArrayNode array) {
            return ofArray(array);
        } else if (value instanceof ObjectNode object) {
            return ofObject(object);
        } else if (value.isNull()) {
            return "null".length();
        }
        return value.isBoolean() || value.isLong() ? value.asString().length() : written(value);
    }

    private static long ofArray(ArrayNode array) {
        long bytes = punctuation(array);
        for (int i = 0; i < array.size(); i++) {
            bytes += ofValue(array.get(i));
        }
        return bytes;
    }

    private static long ofObject(ObjectNode object) {
        long bytes = punctuation(object);
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            bytes += ofText(field.getKey()) + ":".length() + ofValue(field.getValue());
        }
        return bytes;
    }

    private static int punctuation(JsonNode container) {
        int commas = Math.max(0, container.size() - 1);
        return DELIMITERS + commas;
    }

    private static int ofInteger(int number) {
        int bytes = number < 0 ? 2 : 1;
        for (int rest = number / 10; rest != 0; rest /= 10) {
            bytes++;
        }
        return bytes;
    }

    private static int ofText(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                return written(StringNode.valueOf(text));
            }
        }
        return DELIMITERS + text.length();
    }

    private static int written(JsonNode value) {
        return Json.MAPPER.writeValueAsBytes(value).length;
    }
}
