package node;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.node.ObjectNode;

/** Says what is wrong with a message's fields to those who do not know Jackson's words. */
final class Misfit {
    private static final int LONGEST_QUOTE = 200;

    private Misfit() {}

    /** The start of a request as JSON, with its type first and without its {@code msg_id}. */
    static String quoted(ObjectNode request) {
        var fields = request.objectNode().set("type", request.get("type")).setAll(request);
        fields.remove("msg_id");
        var json = Json.MAPPER.writeValueAsString(fields);
        return json.length() <= LONGEST_QUOTE ? json : json.substring(0, LONGEST_QUOTE) + "...";
    }

    /** A clause such as {@code offsets.7 is not an integer}. */
    static String tell(JacksonException misfit) {
        var text = misfit.getOriginalMessage();
        if (misfit instanceof MismatchedInputException mismatch && text.matches("(?s)Cannot (deserialize|coerce) .*"))
            return place(misfit) + " is not " + kind(mismatch.getTargetType());
        if (text.startsWith("Cannot map `null`") || text.startsWith("Invalid `null`"))
            return place(misfit) + " is null";
        return text.replaceFirst("^Null value for creator property '(.*?)'.*", "$1 is null")
                .replaceFirst("^Missing required creator property '(.*?)'.*", "$1 is missing")
                .replaceFirst("^Cannot construct instance of `[^`]*`, problem: ", "")
                .replaceFirst(" \\((but might if|set) .*", "");
    }

    static boolean isNull(JacksonException misfit) {
        return Stream.of("Cannot map `null`", "Invalid `null`", "Null value for creator")
                .anyMatch(misfit.getOriginalMessage()::startsWith);
    }

    private static String place(JacksonException misfit) {
        return misfit.getPath().stream()
                .map(part -> part.getPropertyName() == null ? "" + part.getIndex() : part.getPropertyName())
                .collect(Collectors.joining("."));
    }

    /** What JSON calls that which is read as {@code type}. */
    private static String kind(Class<?> type) {
        if (type == String.class) return "a string";
        if (type == boolean.class || type == Boolean.class) return "a boolean";
        if (type == double.class || type == Double.class) return "a number";
        if (type.isPrimitive() || Number.class.isAssignableFrom(type)) return "an integer";
        boolean isArray = Collection.class.isAssignableFrom(type) || type.isAnnotationPresent(JsonFormat.class);
        return isArray ? "an array" : "an object";
    }
}
