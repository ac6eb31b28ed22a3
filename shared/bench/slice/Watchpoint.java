package bench.slice;

import java.lang.reflect.Array;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import node.Node;
import sim.event.Place;
import text.Durations;

/**
 * Follows the value at one path of one node, across restarts. It compares values, so it also sees a change that was made
 * through an iterator, or by removing an object further up the path.
 */
public final class Watchpoint {
    /** Of a larger collection, only the size is shown and followed. */
    static final int MAX_ELEMENTS = 8;

    /** An array's size never changes, so it would hide every change. */
    private static final int MAX_ARRAY_ELEMENTS = 64;

    private static final int MAX_DEPTH = 3;

    /**
     * A value, and the change that made it.
     *
     * @param before empty if the node has had this value from the start
     * @param event the latest event at the time of the change
     * @param stack the node's lines at that time, the innermost first
     */
    public record Version(String value, Optional<String> before, int event, List<Place> stack, boolean isFromRestart) {}

    private final FieldPath path;
    private Node incarnation;
    private Object value;
    private boolean isImmutable;
    private Version version;

    Watchpoint(FieldPath path) {
        this.path = path;
    }

    Version update(Node node, int event, Supplier<List<Place>> stack) {
        Object current = path.valueIn(node);
        if (node == incarnation && isImmutable && Contents.isSame(value, current)) {
            return version;
        }
        String text = text(current, 0);
        if (version == null) {
            version = new Version(text, Optional.empty(), event, List.of(), false);
        } else if (!text.equals(version.value())) {
            version = new Version(text, Optional.of(version.value()), event, stack.get(), node != incarnation);
        }
        incarnation = node;
        value = current;
        isImmutable = isImmutable(current);
        return version;
    }

    private static boolean isImmutable(Object value) {
        return value instanceof Record
                ? Contents.of(value).stream().allMatch(part -> isImmutable(part.value()))
                : value == FieldPath.ABSENT || Contents.isScalar(value);
    }

    private static String text(Object value, int depth) {
        if (value == FieldPath.ABSENT) {
            return "absent";
        }
        if (Contents.isScalar(value)) {
            String text = value instanceof Duration duration ? Durations.plain(duration) : Contents.flatten(value);
            return text.isBlank() ? '"' + text + '"' : text;
        }
        if (!Contents.isContainer(value) || depth == MAX_DEPTH) {
            return depth == 0 ? "present" : "…";
        }
        Collection<?> elements = switch (value) {
            case Map<?, ?> map -> map.values();
            case Collection<?> collection -> collection;
            default -> List.of();
        };
        boolean isArray = value.getClass().isArray();
        int size = isArray ? Array.getLength(value) : elements.size();
        if (size > (isArray ? MAX_ARRAY_ELEMENTS : MAX_ELEMENTS)
                || !elements.stream().allMatch(Contents::isScalar)) {
            return "size " + size;
        }
        String parts = Contents.of(value).stream()
                .map(part -> (part.key() == null || isArray ? "" : part.name() + " ") + text(part.value(), depth + 1))
                .collect(Collectors.joining(", "));
        if (Contents.isBox(value)) {
            return parts.isEmpty() ? "empty" : parts;
        }
        return isArray || value instanceof Collection<?> ? "[" + parts + "]" : "{" + parts + "}";
    }
}
