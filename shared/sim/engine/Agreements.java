package sim.engine;

import java.util.HashMap;
import java.util.Map;
import node.Json;
import sim.event.Disagreement;
import sim.runtime.NodeEnded;
import text.Durations;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks the calls of {@link node.Invariants#agree}: each name has one value for the whole run. */
final class Agreements {
    private static final int MAX_SHOWN_CHARACTERS = 200;

    private record Declaration(String node, String json, long timeNanos) {}

    private final Map<String, Declaration> firstDeclarations = new HashMap<>();

    /** Parses only texts that differ, which they may do merely in the order of an object's fields. */
    private static boolean isSameValue(String json, String other) {
        return json.equals(other) || parse(json).equals(parse(other));
    }

    private static JsonNode parse(String json) {
        return withTextsParsed(Json.MAPPER.readTree(json));
    }

    /** A field's text may be JSON itself, as the state in a snapshot is. The order of its fields does not count either. */
    private static JsonNode withTextsParsed(JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.properties().forEach(field -> field.setValue(withTextsParsed(field.getValue())));
        } else if (json.isString() && json.stringValue().matches("(?s)[\\[{].*")) {
            try {
                return Json.MAPPER.readTree(json.stringValue());
            } catch (JacksonException _) {
                return json;
            }
        }
        return json;
    }

    /** Throws {@link NodeEnded} if any node has declared another value for {@code name}. */
    void declare(String node, String name, String json, long nowNanos) {
        var declaration = new Declaration(node, json, nowNanos);
        Declaration first = firstDeclarations.putIfAbsent(name, declaration);
        if (first != null && !isSameValue(first.json(), json)) {
            var values = Disagreement.of(parse(first.json()), parse(json), MAX_SHOWN_CHARACTERS);
            throw new NodeEnded(
                    "broke the invariant \"" + name + "\": "
                            + describe(first, values.describe(values.first())) + ", but "
                            + describe(declaration, values.describe(values.second())),
                    NodeEnded.Reason.INVARIANT);
        }
    }

    void forget() {
        firstDeclarations.clear();
    }

    private static String describe(Declaration declaration, String value) {
        String shown = value.length() > MAX_SHOWN_CHARACTERS ? value.substring(0, MAX_SHOWN_CHARACTERS) + "..." : value;
        return declaration.node() + " declared " + shown + " at " + Durations.seconds(declaration.timeNanos());
    }
}
