package bench.workload;

import java.util.PrimitiveIterator;
import java.util.stream.LongStream;

/** Numbers that nothing else in a short run is likely to equal. A 0 or a 5 may as well be a count or an offset. */
final class Recognisable {
    private static final long FIRST_VALUE = 701;

    private Recognisable() {}

    /** Returns 701, 702, 703 and so on. */
    static PrimitiveIterator.OfLong values() {
        return LongStream.iterate(FIRST_VALUE, value -> value + 1).iterator();
    }

    /** Moves a small number into the recognisable range, and returns any other value as it is. */
    static Object shifted(Object value) {
        return value instanceof Long number && number < FIRST_VALUE ? number + FIRST_VALUE : value;
    }
}
