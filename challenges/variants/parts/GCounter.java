import java.util.Map;
import java.util.TreeMap;

/**
 * A grow-only counter that can be replicated without coordination (Shapiro et al., 2011).
 *
 * <p>It keeps one count per node, and its value is their sum. A count only grows, so of two versions the larger is the
 * newer. Merging {@code {n0=5, n1=2}} with {@code {n0=3, n1=4}} gives {@code {n0=5, n1=4}}, in either order and however
 * often it is repeated. Messages that carry counts may therefore be lost, delayed or duplicated.
 */
final class GCounter {
    private final Map<String, Long> counts = new TreeMap<>();

    long value() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns a copy of the counts, by node id. */
    Map<String, Long> counts() {
        return new TreeMap<>(counts);
    }

    void merge(String nodeId, long count) {
        counts.merge(nodeId, count, Math::max);
    }
}
