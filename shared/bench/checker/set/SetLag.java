package bench.checker.set;

import bench.checker.LagMeter;
import bench.history.Op;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** How stale the reads of a set are. */
public final class SetLag implements LagMeter<SetAction> {
    /** The times of the acknowledgements, in order. */
    private final List<Long> acknowledgedNanos = new ArrayList<>();

    /** For each value, the index of its acknowledgement. */
    private final Map<Object, Integer> indexes = new HashMap<>();

    @Override
    public OptionalLong oldestMissedNanos(Op<SetAction> completion) {
        return switch (completion.action()) {
            case SetAction.Read(var values) -> OptionalLong.of(oldestMissedNanos(values));
            case SetAction.Broadcast(var value) -> acknowledge(value, completion);
            case SetAction.Add(var value) -> acknowledge(value, completion);
        };
    }

    private OptionalLong acknowledge(Object value, Op<SetAction> completion) {
        if (!indexes.containsKey(value)) {
            indexes.put(value, acknowledgedNanos.size());
            acknowledgedNanos.add(completion.timeNanos());
        }
        return OptionalLong.empty();
    }

    private long oldestMissedNanos(List<?> values) {
        var seen = new BitSet(acknowledgedNanos.size());
        for (Object value : values) {
            Integer index = indexes.get(value);
            if (index != null) {
                seen.set(index);
            }
        }
        int missed = seen.nextClearBit(0);
        return missed < acknowledgedNanos.size() ? acknowledgedNanos.get(missed) : Long.MAX_VALUE;
    }
}
