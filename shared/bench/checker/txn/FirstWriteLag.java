package bench.checker.txn;

import bench.checker.LagMeter;
import bench.history.Op;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * How stale the reads of transactions are. A store may order the writes of a key as it likes, so only a read that finds
 * nothing is certain to have missed one. The workload keeps taking new keys, so such reads keep coming.
 */
public final class FirstWriteLag implements LagMeter<Txn> {
    /** For each key, when its first write was acknowledged. */
    private final Map<Object, Long> firstWriteNanos = new HashMap<>();

    @Override
    public OptionalLong oldestMissedNanos(Op<Txn> completion) {
        List<MicroOp> steps = completion.action().txn();
        OptionalLong oldest = steps.stream()
                .filter(MicroOp::isRead)
                .mapToLong(this::missedNanos)
                .min();
        for (MicroOp step : steps) {
            if (!step.isRead()) {
                firstWriteNanos.putIfAbsent(step.key(), completion.timeNanos());
            }
        }
        return oldest;
    }

    private long missedNanos(MicroOp read) {
        boolean foundNothing = read.value() == null || List.of().equals(read.value());
        return foundNothing ? firstWriteNanos.getOrDefault(read.key(), Long.MAX_VALUE) : Long.MAX_VALUE;
    }
}
