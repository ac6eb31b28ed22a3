package bench.explain.pitfall;

import bench.explain.pitfall.Content.Elements;
import bench.explain.pitfall.Content.Entry;
import bench.explain.pitfall.Content.Equality;
import bench.explain.pitfall.Content.Members;
import bench.explain.pitfall.Content.Scalar;
import bench.explain.pitfall.Content.Shape;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import node.Node;
import sim.runtime.NodeCode;
import tools.jackson.databind.JsonNode;

/** Copies the {@link Content} of objects. It does not use Jackson, because it must see what Jackson overlooks. */
final class Snapshots {
    /** For a whole run. Values that are sent wrongly are usually sent wrongly from the start. */
    private static final long MAX_VALUES = 2_000_000;

    private static final Scalar OPAQUE = new Scalar(Object.class, "");

    private final Set<Object> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());
    private long values;

    /** Whether the run has had so many values that the caller should take no more snapshots. */
    boolean isExhausted() {
        return values > MAX_VALUES;
    }

    Content of(Object value) {
        values++;
        if (value == null) {
            return Content.NULL;
        }
        if (value instanceof Node || value.getClass().isHidden() || enclosing.contains(value)) {
            return OPAQUE;
        }
        enclosing.add(value);
        try {
            boolean hasOwnFields =
                    NodeCode.contains(value.getClass()) && !value.getClass().isArray() && !(value instanceof Enum<?>);
            return hasOwnFields ? ofOwn(value) : ofLibrary(value);
        } finally {
            enclosing.remove(value);
        }
    }

    private Content ofOwn(Object value) {
        Class<?> type = value.getClass();
        // This comes first, because it may fill a field that caches the hash code.
        Optional<Equality> equality = OwnClasses.definesEquality(type)
                ? Optional.of(new Equality(value, value.hashCode()))
                : Optional.empty();
        SequencedMap<String, Content> members = new LinkedHashMap<>();
        for (Field field : OwnClasses.contentFields(type)) {
            members.put(field.getName(), of(OwnClasses.read(field, value)));
        }
        if (!type.isRecord() && (value instanceof Collection<?> || value instanceof Map<?, ?>)) {
            if (members.isEmpty()) {
                return ofLibrary(value);
            }
            members.put("elements", ofLibrary(value));
        }
        return new Members(type, members, equality);
    }

    private Content ofLibrary(Object value) {
        Class<?> type = value.getClass();
        return switch (value) {
            case JsonNode _ -> new Scalar(JsonNode.class, "");
            case Enum<?> constant -> new Scalar(constant.getDeclaringClass(), constant.name());
            case Optional<?> optional -> elements(type, Shape.HOLDER, optional.stream(), true);
            case AtomicReference<?> holder -> elements(type, Shape.HOLDER, Stream.ofNullable(holder.get()), true);
            case PriorityQueue<?> queue -> elements(type, Shape.OTHER_COLLECTION, inPollOrder(queue), true);
            case Collection<?> collection -> {
                Shape shape = value instanceof Set<?> ? Shape.SET : Shape.OTHER_COLLECTION;
                yield elements(type, shape, collection.stream(), value instanceof SequencedCollection<?>);
            }
            case Map<?, ?> map -> elements(type, Shape.MAP, map.entrySet().stream(), map instanceof SequencedMap<?, ?>);
            case Map.Entry<?, ?> entry -> new Entry(of(entry.getKey()), of(entry.getValue()));
            case Date date -> new Scalar(type, date.getTime() + " ms");
            case Calendar calendar -> new Scalar(type, calendar.toInstant().toString());
            case ByteBuffer buffer -> {
                Stream<Byte> bytes =
                        IntStream.range(buffer.position(), buffer.limit()).mapToObj(buffer::get);
                yield elements(type, Shape.ARRAY, bytes, true);
            }
            default -> type.isArray() ? ofArray(value) : new Scalar(type, textOf(value));
        };
    }

    private Content ofArray(Object array) {
        Stream<Object> elements = IntStream.range(0, Array.getLength(array)).mapToObj(i -> Array.get(array, i));
        return elements(array.getClass(), Shape.ARRAY, elements, true);
    }

    private Content elements(Class<?> type, Shape shape, Stream<?> elements, boolean isOrdered) {
        return new Elements(type, shape, elements.map(this::of).toList(), isOrdered);
    }

    private static Stream<?> inPollOrder(PriorityQueue<?> queue) {
        PriorityQueue<?> copy = new PriorityQueue<>(queue);
        List<Object> polled = new ArrayList<>();
        while (!copy.isEmpty()) {
            polled.add(copy.poll());
        }
        return polled.stream();
    }

    /** Leaves out the identity hash code, with which a lock or a plain object begins its text. */
    private static String textOf(Object value) {
        String text = value.toString();
        return text.startsWith(value.getClass().getName() + "@") ? "" : text;
    }
}
