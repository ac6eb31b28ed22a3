package bench.source;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Keeps what was built from the most recently used nodes. The key is the path and text of a node and of all its
 * companions, so an edit to any of them causes a new build. Failures are not kept.
 */
final class SourceCache<T> {
    interface Builder<T> {
        T build() throws SourceProblem;
    }

    private final int capacity;
    private final SequencedMap<List<NodeSource>, T> leastRecentFirst = new LinkedHashMap<>();

    SourceCache(int capacity) {
        this.capacity = capacity;
    }

    /** Builds outside the lock, so that a slow node delays no other. Two threads may then build the same node. */
    T get(List<NodeSource> sources, Builder<T> builder) throws SourceProblem {
        Optional<T> cached = find(sources);
        T value = cached.isPresent() ? cached.get() : builder.build();
        keep(sources, value);
        return value;
    }

    private synchronized Optional<T> find(List<NodeSource> sources) {
        return Optional.ofNullable(leastRecentFirst.get(sources));
    }

    private synchronized void keep(List<NodeSource> sources, T value) {
        leastRecentFirst.putLast(sources, value);
        if (leastRecentFirst.size() > capacity) {
            leastRecentFirst.pollFirstEntry();
        }
    }
}
