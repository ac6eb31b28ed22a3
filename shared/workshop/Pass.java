package workshop;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A successful run of the judge on one exercise.
 *
 * @param fingerprint the {@link Fingerprint} of the source that was judged
 * @param figures what the judge measured, by name, such as {@code server_msgs_per_op}
 */
public record Pass(String fingerprint, Map<String, Double> figures) {
    public Pass {
        var finite = new TreeMap<>(figures);
        finite.values().removeIf(value -> !Double.isFinite(value)); // JSON has no NaN
        figures = Collections.unmodifiableMap(finite);
    }
}
