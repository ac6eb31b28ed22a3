package bench.checker.counter;

import bench.checker.LagMeter;
import bench.history.Op;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * How stale the reads of a counter that only grows are. A sum does not say which adds it misses, so this is a lower
 * bound: the time since the acknowledged adds first came to more than the read.
 */
public final class CounterLag implements LagMeter<CounterAction> {
    /** For each sum of the acknowledged adds, when it was reached. */
    private final NavigableMap<Long, Long> reachedNanos = new TreeMap<>();

    private long sum;

    @Override
    public OptionalLong oldestMissedNanos(Op<CounterAction> completion) {
        return switch (completion.action()) {
            case CounterAction.Add(long delta) -> {
                sum += delta;
                reachedNanos.putIfAbsent(sum, completion.timeNanos());
                yield OptionalLong.empty();
            }
            case CounterAction.Read(Long value) -> {
                Map.Entry<Long, Long> missed = reachedNanos.higherEntry(value);
                yield OptionalLong.of(missed == null ? Long.MAX_VALUE : missed.getValue());
            }
        };
    }
}
