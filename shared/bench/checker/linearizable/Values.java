package bench.checker.linearizable;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import node.Json;
import tools.jackson.databind.JsonNode;

/**
 * Compares a user's keys, states, requests and replies by content. Arrays, collections and records are compared part by
 * part, and whole numbers by value. Any other object is compared with its own {@code equals}.
 */
public final class Values {
    /** The content of a value that has parts. The size counts elements of a set that have the same content. */
    private record Composite(Class<?> type, Object parts, int size) {
        @Override
        public String toString() {
            return (type.isRecord() ? type.getSimpleName() : "") + parts;
        }
    }

    private Values() {}

    /** Returns a hash that changes if the value is modified. It is 0 for a value that certainly cannot be. */
    public static int fingerprint(Object value) {
        return isPlain(value) ? 0 : hash(value) | 1;
    }

    private static boolean isPlain(Object value) {
        boolean isCommon =
                value == null || value instanceof String || value instanceof Integer || value instanceof Long;
        return isCommon || ValueType.of(value).isPlain();
    }

    /** A collection's own hash would miss changes, such as adding 0 to a set, or reordering a LinkedHashMap. */
    private static int hash(Object value) {
        Optional<? extends Collection<?>> parts = parts(value);
        if (parts.isEmpty()) {
            // A step can tell the Long 7 from the Integer 7.
            return Objects.hashCode(value)
                    + (value instanceof Number ? value.getClass().getName().hashCode() : 0);
        }
        int factor = isUnordered(value) && !hasIterationOrder(value) ? 1 : 31;
        int hash = 0;
        for (Object part : parts.get()) {
            int spread = (hash(part) + 1) * 0x9e3779b9;
            hash = factor * hash + (spread ^ spread >>> 15);
        }
        return hash;
    }

    /** The type does not tell, because a view such as {@code unmodifiableSet} hides it. The spliterator does. */
    private static boolean hasIterationOrder(Object setOrMap) {
        Collection<?> elements = setOrMap instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) setOrMap;
        return setOrMap instanceof SequencedSet
                || setOrMap instanceof SequencedMap
                || elements.spliterator().hasCharacteristics(Spliterator.ORDERED);
    }

    static boolean same(Object one, Object other) {
        if (Objects.equals(one, other)) {
            return true;
        }
        boolean isEqualsExact = one == null || other == null || (one.getClass() == other.getClass() && isPlain(one));
        return !isEqualsExact && Objects.equals(content(one), content(other));
    }

    /** Returns a copy whose {@code equals} and {@code hashCode} go by content. */
    static Object content(Object value) {
        Optional<? extends Collection<?>> parts = parts(value);
        if (parts.isEmpty()) {
            return isWholeNumber(value) ? (Object) ((Number) value).longValue() : value;
        }
        List<Object> contents = parts.get().stream().map(Values::content).toList();
        if (isUnordered(value)) {
            return new Composite(kindOf(value), new HashSet<>(contents), contents.size());
        }
        return new Composite(kindOf(value), contents, contents.size());
    }

    /** Values of different kinds differ even if their parts are the same, as an empty set and an empty map do. */
    private static Class<?> kindOf(Object value) {
        return switch (value) {
            case Set<?> _ -> Set.class;
            case Map<?, ?> _ -> Map.class;
            case Optional<?> _ -> Optional.class;
            case JsonNode _ -> JsonNode.class;
            case Record _ -> value.getClass();
            default -> List.class;
        };
    }

    /** Returns the innermost parts of a value, except null. */
    static Stream<Object> leaves(Object value) {
        return parts(value)
                .map(parts -> parts.stream().flatMap(Values::leaves))
                .orElseGet(() -> Stream.ofNullable(value));
    }

    static boolean isWholeNumber(Object value) {
        return switch (value) {
            case Long _, Integer _, Short _, Byte _ -> true;
            case BigInteger number -> number.bitLength() < Long.SIZE;
            case BigDecimal number -> number.compareTo(BigDecimal.valueOf(number.longValue())) == 0;
            case Double _, Float _ -> ((Number) value).doubleValue() == ((Number) value).longValue();
            case null, default -> false;
        };
    }

    /** Refuses a value that {@code source}, a method of the machine, returned, if a part of it lacks this method. */
    static void requireMethod(ValueType.Comparison method, Object value, StateMachine<?, ?> machine, String source) {
        if (isPlain(value)) {
            return;
        }
        Optional<Object> part = leaves(value)
                .filter(leaf -> ValueType.of(leaf).missing().contains(method))
                .findFirst();
        if (part.isPresent()) {
            throw new IllegalArgumentException(
                    machine.getClass().getName() + "." + source + "() returned " + show(value) + ", but "
                            + part.get().getClass().getName() + " has no " + method
                            + " of its own; make it a record, or give it"
                            + " equals and hashCode");
        }
    }

    /** Returns the value's own text, unless that shows an array by its address. */
    static String show(Object value) {
        String text = String.valueOf(value);
        boolean hasAddress = text.contains("@") && parts(value).isPresent() && hasArray(value);
        return hasAddress ? content(value).toString() : text;
    }

    private static boolean hasArray(Object value) {
        return parts(value)
                .filter(parts -> value.getClass().isArray() || parts.stream().anyMatch(Values::hasArray))
                .isPresent();
    }

    /** Returns whether a Map or Set in the value has an array in a key. Lookups of such a key go by identity. */
    static boolean hashesAnArray(Object value) {
        Collection<?> hashed = switch (value) {
            case SortedSet<?> _, SortedMap<?, ?> _ -> List.of();
            case Set<?> set -> set;
            case Map<?, ?> map -> map.keySet();
            case null, default -> List.of();
        };
        return hashed.stream().anyMatch(Values::hasArray)
                || parts(value).stream().flatMap(Collection::stream).anyMatch(Values::hashesAnArray);
    }

    private static boolean isUnordered(Object value) {
        return value instanceof Set || value instanceof Map;
    }

    private static Optional<? extends Collection<?>> parts(Object value) {
        if (isPlain(value)) {
            return Optional.empty();
        }
        return switch (value) {
            case Collection<?> elements -> Optional.of(elements);
            case Map<?, ?> map -> Optional.of(map.entrySet());
            case Map.Entry<?, ?> entry -> Optional.of(Arrays.asList(entry.getKey(), entry.getValue()));
            case Optional<?> optional -> Optional.of(optional.stream().toList());
            case JsonNode json -> Optional.of(Arrays.asList(Json.MAPPER.treeToValue(json, Object.class)));
            case byte[] bytes -> Optional.of(List.of("0x" + HexFormat.of().formatHex(bytes)));
            case Object array
            when array.getClass().isArray() ->
                Optional.of(IntStream.range(0, Array.getLength(array))
                        .mapToObj(index -> Array.get(array, index))
                        .toList());
            default ->
                ValueType.of(value).comparesItself()
                        ? Optional.empty()
                        : ValueType.of(value).valuesOfFields(value);
        };
    }
}
