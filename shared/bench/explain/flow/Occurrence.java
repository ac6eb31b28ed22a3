package bench.explain.flow;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * An integer in a JSON value: a number, or digits in a string or in the name of a field.
 *
 * @param slot its path without list indexes and numeric keys, so that it is the same in every message of a type
 * @param labels the integers that it is filed under: in the names on its path, and in the fields next to it
 */
record Occurrence(long number, boolean isInName, String slot, Set<Long> labels) {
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
        if (json.isNumber()) {
            boolean matches = json.canConvertToLong() && wanted.test(json.longValue());
            return matches ? List.of(new Occurrence(json.longValue(), false, "", Set.of())) : List.of();
        }
        if (json.isString()) {
            return inText(json.stringValue(), wanted, false);
        }
        List<Occurrence> found = new ArrayList<>();
        boolean isTuple = inArray && json.size() <= MAX_TUPLE_SIZE;
        for (int i = 0; json.isArray() && i < json.size(); i++) {
            for (Occurrence inner : find(json.get(i), wanted, true)) {
                Set<Long> before = scalars(json.valueStream().limit(isTuple ? i : 0));
                found.add(inner.under(isTuple ? "[" + i + "]" : "[]", before));
            }
        }
        for (String name : json.propertyNames()) {
            found.addAll(inText(name, wanted, true));
            for (Occurrence inner : find(json.get(name), wanted, false)) {
                String step = name.replaceAll("[0-9]+", "#");
                Stream<JsonNode> others = json.propertyNames().stream()
                        .filter(other -> !other.equals(name))
                        .map(json::get);
                found.add(inner.under("." + step, step.equals(name) ? scalars(others) : integersIn(name)));
            }
        }
        return found;
    }

    private static List<Occurrence> inText(String text, LongPredicate wanted, boolean isName) {
        Set<Long> all = integersIn(text);
        return all.stream()
                .filter(wanted::test)
                .map(number -> new Occurrence(number, isName, isName ? "@" : "\"", all))
                .toList();
    }

    private static Set<Long> scalars(Stream<JsonNode> values) {
        return values.filter(value -> value.isNumber() || value.isString())
                .flatMap(value -> integersIn(value.asString()).stream())
                .collect(Collectors.toSet());
    }

    private Occurrence under(String step, Set<Long> moreLabels) {
        Set<Long> all = new HashSet<>(labels);
        all.addAll(moreLabels);
        return new Occurrence(number, isInName, step + slot, all);
    }
}
