package bench.checker.set;

import bench.checker.PlainJson;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * A list of small integers without an object for each. Every read lists all values so far, so a history of a busy run has tens of
 * millions. As objects they stop the bench for tenths of a second at each collection; and between processes the bench is the
 * network, so that would count as the nodes' latency.
 */
final class PackedIntegers extends AbstractList<Long> implements RandomAccess {
    private final int[] integers;

    private PackedIntegers(int[] integers) {
        this.integers = integers;
    }

    /** What {@link PlainJson#of} makes of {@code values}, but packed where each is an integer of 32 bits at most. */
    static List<?> whereTheyFit(List<?> values) {
        var integers = new int[values.size()];
        int i = 0;
        for (var value : values) {
            boolean fits = value instanceof Integer || value instanceof Long number && number == number.intValue();
            if (!fits) return (List<?>) PlainJson.of(values);
            integers[i++] = ((Number) value).intValue();
        }
        return new PackedIntegers(integers);
    }

    @Override
    public Long get(int index) {
        return (long) integers[index];
    }

    @Override
    public int size() {
        return integers.length;
    }
}
