package bench.explain.flow;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * An integer somewhere in a JSON value.
 *
 * @param slot its path without list indexes and numeric keys, so that it is the same in every message of a type
 * @param labels the integers that it is filed under: in the names on its path, and in the fields next to it
 */
record Occurrence(long number, Form form, String slot, Set<Long> labels) {
    enum Form {
        NUMBER,
        IN_TEXT,
        IN_NAME
    }

    private static final Pattern INTEGER = Pattern.compile("(?<![A-Za-z0-9])-?[0-9]{1,18}(?![A-Za-z0-9])");

    /** An array of at most this size inside another array is taken for a tuple, such as {@code ["w", 9, 2]}. */
    private static final int MAX_TUPLE_SIZE = 4;

    /** Returns the occurrences of the integers that {@code wanted} accepts. */
    static List<Occurrence> find(JsonNode json, LongPredicate wanted) {
        return find(json, wanted, false);
    }

    static Set<Long> integersIn(String text) {
        return INTEGER.matcher(text)
                .results()
                .map(match -> Long.valueOf(match.group()))
                .collect(Collectors.toSet());
    }

    private static List<Occurrence> find(JsonNode json, LongPredicate wanted, boolean inArray) {
        if (json.isArray()) {
            return inArray(json, wanted, inArray && json.size() <= MAX_TUPLE_SIZE);
        }
        if (json.isObject()) {
            return inObject(json, wanted);
        }
        if (json.isString()) {
            return inText(json.stringValue(), wanted, Form.IN_TEXT);
        }
        boolean matches = json.isNumber() && json.canConvertToLong() && wanted.test(json.longValue());
        return matches ? List.of(new Occurrence(json.longValue(), Form.NUMBER, "", Set.of())) : List.of();
    }

    private static List<Occurrence> inText(String text, LongPredicate wanted, Form form) {
        Set<Long> all = integersIn(text);
        return all.stream()
                .filter(wanted::test)
                .map(number -> new Occurrence(number, form, form.name(), all))
                .toList();
    }

    private static List<Occurrence> inArray(JsonNode array, LongPredicate wanted, boolean isTuple) {
        List<Occurrence> found = new ArrayList<>();
        for (int i = 0; i < array.size(); i++) {
            for (Occurrence inner : find(array.get(i), wanted, true)) {
                Stream<JsonNode> before = array.valueStream().limit(isTuple ? i : 0);
                found.add(inner.under(isTuple ? "[" + i + "]" : "[]", scalars(before)));
            }
        }
        return found;
    }

    private static List<Occurrence> inObject(JsonNode object, LongPredicate wanted) {
        List<Occurrence> found = new ArrayList<>();
        for (var field : object.properties()) {
            String name = field.getKey();
            found.addAll(inText(name, wanted, Form.IN_NAME));
            for (Occurrence inner : find(field.getValue(), wanted, false)) {
                if (name.chars().anyMatch(Character::isDigit)) {
                    found.add(inner.under("." + name.replaceAll("[0-9]+", "#"), integersIn(name)));
                } else {
                    var others = object.propertyStream()
                            .filter(other -> !other.getKey().equals(name));
                    found.add(inner.under("." + name, scalars(others.map(Map.Entry::getValue))));
                }
            }
        }
        return found;
    }

    private static Set<Long> scalars(Stream<JsonNode> values) {
        return values.filter(value -> value.isNumber() || value.isString())
                .flatMap(value -> integersIn(value.asString()).stream())
                .collect(Collectors.toSet());
    }

    private Occurrence under(String step, Set<Long> moreLabels) {
        Set<Long> all = new HashSet<>(labels);
        all.addAll(moreLabels);
        return new Occurrence(number, form, step + slot, all);
    }
}
