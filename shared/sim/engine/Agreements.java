package sim.engine;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import node.Json;
import sim.event.Place;
import sim.runtime.NodeEnded;
import tools.jackson.databind.JsonNode;

/** Checks the calls of {@link node.Invariants#agree}: each name has one value for the whole run. */
final class Agreements {
    private static final int MAX_SHOWN_CHARACTERS = 200;

    private record Declaration(String node, JsonNode value, long timeNanos, Optional<Place> place) {}

    private final Map<String, Declaration> firstDeclarations = new HashMap<>();

    /** Returns a copy of the value as a receiver would read it, so that an int equals the same long. */
    static JsonNode snapshot(Object value) {
        return Json.MAPPER.readTree(Json.MAPPER.writeValueAsBytes(value));
    }

    /** Throws {@link NodeEnded} if any node has declared another value for {@code name}. */
    void declare(String node, String name, JsonNode value, long nowNanos) {
        Declaration first =
                firstDeclarations.computeIfAbsent(name, _ -> new Declaration(node, value, nowNanos, Place.here()));
        if (!first.value().equals(value)) {
            String firstPlace = first.place().map(place -> " (" + place + ")").orElse("");
            throw new NodeEnded(
                    "broke the invariant \"" + name + "\": " + describe(first) + firstPlace + ", but "
                            + describe(new Declaration(node, value, nowNanos, Optional.empty())),
                    NodeEnded.Reason.INVARIANT);
        }
    }

    private static String describe(Declaration declaration) {
        String value = declaration.value().toString();
        String shown = value.length() > MAX_SHOWN_CHARACTERS ? value.substring(0, MAX_SHOWN_CHARACTERS) + "..." : value;
        return String.format(
                Locale.ROOT, "%s declared %s at %.3f s", declaration.node(), shown, declaration.timeNanos() / 1e9);
    }
}
