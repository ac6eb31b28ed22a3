package bench.explain.graph;

import bench.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import node.Json;
import sim.event.Event;
import text.Plural;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Puts values, messages and state changes into words. */
public final class Phrases {
    /** The most characters that fit into a width, but are dropped so as not to split a word. */
    private static final int MAX_DROPPED = 20;

    private Phrases() {}

    /** Counts each kind of noun, in alphabetical order: {@code 1 read}, {@code 2 writes}. */
    public static List<String> counts(Stream<String> nouns) {
        Map<String, Integer> counts = new TreeMap<>();
        nouns.forEach(noun -> counts.merge(noun, 1, Integer::sum));
        return counts.keySet().stream()
                .map(noun -> Plural.count(counts.get(noun), noun))
                .toList();
    }

    /** Returns {@code n0}, {@code n0 and n1} or {@code n0, n1 and n2}. */
    public static String list(List<String> items) {
        if (items.size() < 2) {
            return String.join("", items);
        }
        return String.join(", ", items.subList(0, items.size() - 1)) + " and " + items.getLast();
    }

    /**
     * Returns {@code text}, cut off with an ellipsis if it is longer than {@code width}. The cut is between two words,
     * unless that would leave much of the width unused, as it can in code or JSON.
     */
    public static String abbreviate(String text, int width) {
        if (text.length() <= width) {
            return text;
        }
        int end = Math.max(1, width - 1);
        int space = text.lastIndexOf(' ', end);
        if (space > 0 && end - space <= Math.min(MAX_DROPPED, width / 2)) {
            end = space;
        } else if (Character.isHighSurrogate(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(0, end).stripTrailing() + "…";
    }

    /**
     * Returns what a client did and saw, from the history alone: {@code assign [7 9]}, {@code txn [r 7 nil]}. A result
     * for several keys is narrowed to {@code key}, unless that is null.
     */
    public static String operation(Operation<?> operation, Object key) {
        var kind = operation.invocation().f();
        JsonNode action = Json.MAPPER.valueToTree(operation.action());
        if (key != null) {
            retainKey(action, key instanceof String text ? text : Json.MAPPER.writeValueAsString(key));
        }
        var value = action.valueStream()
                .filter(component -> !component.isNull())
                .map(Bodies::value)
                .collect(Collectors.joining(" "));
        return value.startsWith(kind + " ") ? value : (kind + " " + value).strip();
    }

    private static void retainKey(JsonNode value, String key) {
        if (value instanceof ObjectNode byKey && byKey.has(key)) {
            byKey.retain(key);
        } else {
            value.forEach(part -> retainKey(part, key));
        }
    }

    /** Returns the name of an exception's class, without its package. */
    public static String exception(Event.Threw threw) {
        return threw.type().replaceAll(".*[.$]", "");
    }

    /** Returns a state change: {@code value: 3 → 6}, {@code seen gains 7}. */
    public static String change(Event.Changed change) {
        var field = change.field();
        if (change.before() instanceof List<?> before && change.after() instanceof List<?> after) {
            var gained = without(after, before);
            var lost = without(before, after);
            if (lost.isEmpty() != gained.isEmpty()) {
                return field + (lost.isEmpty() ? " gains " + join(gained) : " loses " + join(lost));
            }
        }
        if (change.before() == null) {
            return field + " becomes " + state(change.after());
        }
        if (change.after() == null) {
            return field + " loses " + state(change.before());
        }
        return field + ": " + state(change.before()) + " → " + state(change.after());
    }

    /** Returns {@code declares "leader of term 4" to be n1}. */
    public static String declaration(Event.Declared declared) {
        return "declares \"" + Words.oneLine(declared.name(), Words.WIDTH) + "\" to be "
                + Bodies.value(declared.value());
    }

    /** Returns the value of a field, as {@link Event.Changed} has it. */
    private static String state(Object value) {
        return value instanceof List<?> list ? "[" + join(list) + "]" : String.valueOf(value);
    }

    private static List<?> without(List<?> whole, List<?> part) {
        var unmatched = new HashMap<Object, Integer>();
        part.forEach(element -> unmatched.merge(element, 1, Integer::sum));
        var rest = new ArrayList<Object>();
        for (Object element : whole) {
            int left = unmatched.merge(element, -1, Integer::sum);
            if (left < 0) {
                rest.add(element);
            }
        }
        return rest;
    }

    private static String join(List<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
