package bench.edn;

import bench.checker.PlainJson;
import bench.history.Op;
import java.util.Map;
import node.Json;
import tools.jackson.core.JacksonException;

/** Reads and writes what a client is to do, as the value of an invocation in a JSON history. */
public final class JsonActions {
    private JsonActions() {}

    /** Returns the action's value as JSON, or an empty string if it has none. */
    public static <A> String write(Notation<A> notation, A action) {
        Object value = Plain.of(notation.value(Op.Type.INVOKE, action));
        return value == null ? "" : Json.MAPPER.writeValueAsString(value);
    }

    /** @throws IllegalArgumentException if there is no such operation, or the value does not fit it */
    public static <A> A read(Notation<A> notation, String name, String json) {
        if (!notation.names().contains(name)) {
            throw new IllegalArgumentException("one of " + notation.names());
        }
        try {
            Object value = json.isBlank() ? null : PlainJson.parse(json);
            return notation.read(Op.Type.INVOKE, name, value, Map.of());
        } catch (JacksonException e) {
            throw new IllegalArgumentException("valid JSON", e);
        }
    }
}
