package bench.report.html;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Numbers distinct values in the order in which they are first seen, so that a report stores each only once. */
final class Pool<T> {
    private final Map<T, Integer> indexes = new HashMap<>();
    private final List<T> values = new ArrayList<>();

    /** Returns the value's index, and adds the value if it is new. */
    int add(T value) {
        Integer known = indexes.putIfAbsent(value, values.size());
        if (known != null) {
            return known;
        }
        values.add(value);
        return values.size() - 1;
    }

    List<T> values() {
        return Collections.unmodifiableList(values);
    }
}
