package sim.event;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import node.Json;
import tools.jackson.databind.node.ValueNode;

/** Writes records as JSON. A log may hold thousands, so a text is kept until something in its record changes. */
final class RecordTexts {
    /** A list can contain itself. */
    private static final int MAX_DEPTH = 12;

    /** A list inside a record, and the elements that it had. */
    private record ListSnapshot(List<?> list, List<?> elements) {
        boolean isCurrent() {
            return elements.equals(list);
        }
    }

    private record Written(String text, List<ListSnapshot> lists) {}

    private final Map<Record, Written> known = new IdentityHashMap<>();

    String of(Record record) {
        Written earlier = known.get(record);
        if (earlier != null && earlier.lists().stream().allMatch(ListSnapshot::isCurrent)) {
            return earlier.text();
        }
        var written = new Written(write(record), new ArrayList<>());
        boolean canKeep = collectLists(record, 0, written.lists());
        if (canKeep) {
            known.put(record, written);
        }
        return written.text();
    }

    /** Returns whether those lists are all that can change in the value. */
    private static boolean collectLists(Object value, int depth, List<ListSnapshot> lists) {
        if (depth > MAX_DEPTH) {
            return false;
        }
        return switch (value) {
            case null -> true;
            case String _, Boolean _, Enum<?> _, ValueNode _ -> true;
            case Number number -> number instanceof Comparable<?>; // AtomicLong and LongAdder are not
            case Optional<?> optional -> collectLists(optional.orElse(null), depth + 1, lists);
            case Record record ->
                Fields.of(record.getClass()).stream()
                        .allMatch(field -> collectLists(Fields.value(field, record), depth + 1, lists));
            case List<?> list -> {
                lists.add(new ListSnapshot(list, new ArrayList<>(list)));
                yield list.stream().allMatch(element -> collectLists(element, depth + 1, lists));
            }
            default -> false;
        };
    }

    private static String write(Record record) {
        try {
            return Json.MAPPER.writeValueAsString(record);
        } catch (RuntimeException e) {
            return record.getClass().getSimpleName(); // It holds something that is not a value, such as a promise.
        }
    }
}
