//SOURCES Layout.java

import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import tools.jackson.databind.JsonNode;

/**
 * A hash of a value and of all that it refers to. It reads fields by reflection, so it sees what JSON would lose. It is
 * the same in every JVM, and the order of a set or a map does not count.
 *
 * <p>The value may have cycles and long chains of references. So the hash of an object looks only {@link #MAX_DEPTH}
 * references deep, and each object that it finds there gets a hash of its own, which is added to the total.
 */
final class Fingerprint {
    private static final int MAX_DEPTH = 12;

    /** The hash of null and of an empty {@code Optional}. Such a field does not count, so new code can add one. */
    static final long EMPTY = 0;

    private final boolean areListsOrdered;

    /** For each depth, the hashes so far. Without them, an object would be read once for every path to it. */
    private final List<Map<Object, Long>> known = new ArrayList<>();

    private final Deque<Object> tooDeep = new ArrayDeque<>();

    /** A hash for the order of each sorted collection. Only {@link #survivesIn} compares these. */
    private final Set<Long> sortOrders = new HashSet<>();

    private long size;
    private final long hash;

    private Fingerprint(Object value, boolean areListsOrdered) {
        this.areListsOrdered = areListsOrdered;
        long root = hashOf(value, 0);
        var deeper = new HashSet<Long>(); // A set, so that it does not matter whether equal objects are shared.
        while (!tooDeep.isEmpty()) {
            deeper.add(hashOf(tooDeep.pop(), 0));
        }
        hash = root + deeper.stream().mapToLong(Long::longValue).sum();
        known.clear();
    }

    static Fingerprint of(Object value) {
        return new Fingerprint(value, true);
    }

    /** For a map or set that keeps the order of insertion. That order counts as a sorted collection's does. */
    static Fingerprint withOrder(Object value) {
        Fingerprint fingerprint = of(value);
        Object keys = value instanceof Map<?, ?> map ? map.keySet() : value;
        if (keys instanceof Collection<?> elements) {
            fingerprint.sortOrders.add(of(new ArrayList<>(elements)).hash);
        }
        return fingerprint;
    }

    /** For a value whose lists may be copies of sets. */
    static Fingerprint ignoringOrder(Object value) {
        return new Fingerprint(value, false);
    }

    long hash() {
        return hash;
    }

    /** Returns the number of values that were read, which is a measure of the cost. */
    long size() {
        return size;
    }

    /** Whether a copy has the same contents, and all that was sorted is still sorted in the same way. */
    boolean survivesIn(Fingerprint copy) {
        return hash == copy.hash && copy.sortOrders.containsAll(sortOrders);
    }

    static long combine(long first, long second) {
        long mixed = (first * 31 + second + 1) * 0x9E3779B97F4A7C15L; // The multiplier of Fibonacci hashing
        return mixed ^ (mixed >>> 29);
    }

    private long hashOf(Object value, int depth) {
        size++;
        return switch (value) {
            case null -> EMPTY;
            case String text -> combine(text.length(), text.hashCode());
            case Enum<?> constant -> combine(1, constant.name().hashCode());
            case Optional<?> optional -> optional.isEmpty() ? EMPTY : combine(2, hashOf(optional.get(), depth));
            case JsonNode json
            when json.isValueNode() -> combine(3, json.toString().hashCode());
            default -> Layout.of(value.getClass()).isOpaque() ? hashOfOpaque(value) : hashOfParts(value, depth);
        };
    }

    /** The JDK's classes hide their fields. The type counts, because a {@code Long} never equals an {@code Integer}. */
    private static long hashOfOpaque(Object value) {
        Layout layout = Layout.of(value.getClass());
        long contents = switch (layout.kind()) {
            case HAS_HASH_CODE -> value.hashCode();
            case HAS_TEXT -> value.toString().hashCode();
            case PRIMITIVE_ARRAY -> Arrays.deepHashCode(new Object[] {value});
            default -> 0;
        };
        return combine(layout.nameHash(), contents);
    }

    private long hashOfParts(Object value, int depth) {
        if (known.size() == depth) {
            known.add(new IdentityHashMap<>());
        }
        Long result = known.get(depth).get(value);
        if (result == null) {
            if (depth == MAX_DEPTH) {
                tooDeep.add(value);
            }
            result = depth == MAX_DEPTH ? 1 : readParts(value, depth + 1);
            known.get(depth).put(value, result);
        }
        return result;
    }

    private long readParts(Object value, int depth) {
        return switch (value) {
            case SortedMap<?, ?> map -> hashOfSorted(map.entrySet(), map.comparator() != null, depth);
            case SortedSet<?> set -> hashOfSorted(set, set.comparator() != null, depth);
            case PriorityQueue<?> queue -> {
                sortOrders.add(combine(queue.size(), queue.comparator() != null ? 1 : 0));
                yield hashOfElements(queue, false, depth);
            }
            case Map<?, ?> map -> hashOfElements(map.entrySet(), false, depth);
            case Set<?> set -> hashOfElements(set, false, depth);
            case Collection<?> list -> hashOfElements(list, areListsOrdered, depth);
            case Object[] array -> hashOfElements(Arrays.asList(array), areListsOrdered, depth);
            case JsonNode json when json.isObject() -> hashOfElements(json.properties(), false, depth);
            case JsonNode json -> hashOfElements(json.values(), areListsOrdered, depth);
            case Map.Entry<?, ?> entry -> hashOfElement(entry, depth);
            case AtomicReference<?> reference -> hashOf(reference.get(), depth);
            default -> hashOfFields(value, depth);
        };
    }

    private long hashOfSorted(Collection<?> elements, boolean hasComparator, int depth) {
        long order = hasComparator ? 1 : 0;
        long sum = 1;
        for (Object element : elements) {
            long next = hashOfElement(element, depth);
            order = combine(order, next);
            sum += combine(0, next);
        }
        sortOrders.add(order);
        return sum;
    }

    private long hashOfElements(Collection<?> elements, boolean isOrdered, int depth) {
        long result = 1;
        for (Object element : elements) {
            long next = hashOfElement(element, depth);
            result = isOrdered ? combine(result, next) : result + combine(0, next);
        }
        return result;
    }

    private long hashOfElement(Object element, int depth) {
        if (element instanceof Map.Entry<?, ?> entry) {
            return combine(combine(4, hashOf(entry.getKey(), depth)), hashOf(entry.getValue(), depth));
        }
        return hashOf(element, depth);
    }

    private long hashOfFields(Object object, int depth) {
        Layout layout = Layout.of(object.getClass());
        long result = layout.nameHash();
        for (Field field : layout.fields()) {
            long value = hashOf(Layout.read(field, object), depth);
            result += value == EMPTY ? 0 : combine(field.getName().hashCode(), value);
        }
        return result;
    }
}
