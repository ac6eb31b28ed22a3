package bench.checker.counter;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A set of sums, as ranges that do not touch, in their order.
 *
 * @param isExact whether all in the ranges are possible; else the least and the most are, and others may be
 */
record Sums(List<Range> ranges, boolean isExact) {
    private static final int FEW = 8;

    /** All integers from {@code low} to {@code high}, both included. They may have more than 64 bits. */
    record Range(BigInteger low, BigInteger high) {
        Range plus(BigInteger delta) {
            return new Range(low.add(delta), high.add(delta));
        }

        boolean contains(BigInteger sum) {
            return low.compareTo(sum) <= 0 && sum.compareTo(high) <= 0;
        }

        @Override
        public String toString() {
            return low.equals(high) ? "" + low : low + " to " + high;
        }
    }

    static Sums of(BigInteger sum) {
        return new Sums(List.of(new Range(sum, sum)), true);
    }

    BigInteger least() {
        return ranges.getFirst().low;
    }

    BigInteger most() {
        return ranges.getLast().high;
    }

    /** These sums, and these with {@code delta} added. */
    Sums perhapsPlus(BigInteger delta) {
        var merged = new ArrayList<Range>(2 * ranges.size());
        int a = 0;
        int b = 0;
        while (a < ranges.size() || b < ranges.size()) {
            boolean takeA = b == ranges.size()
                    || a < ranges.size()
                            && ranges.get(a).low.compareTo(ranges.get(b).low.add(delta)) <= 0;
            append(merged, takeA ? ranges.get(a++) : ranges.get(b++).plus(delta));
        }
        return new Sums(List.copyOf(merged), isExact);
    }

    private static void append(List<Range> merged, Range next) {
        if (merged.isEmpty() || merged.getLast().high.add(BigInteger.ONE).compareTo(next.low) < 0) merged.add(next);
        else
            merged.set(
                    merged.size() - 1,
                    new Range(merged.getLast().low, merged.getLast().high.max(next.high)));
    }

    /**
     * These sums, or where they have more than {@code mostRanges} all between the least and the most: each sum that may be added
     * can double the ranges.
     */
    Sums within(int mostRanges) {
        return ranges.size() <= mostRanges ? this : new Sums(List.of(new Range(least(), most())), false);
    }

    /** Whether {@code sum} may be one of them. */
    boolean mayContain(BigInteger sum) {
        int from = 0;
        int to = ranges.size();
        while (to - from > 1) {
            int middle = (from + to) / 2;
            if (ranges.get(middle).low.compareTo(sum) <= 0) from = middle;
            else to = middle;
        }
        return ranges.get(from).contains(sum);
    }

    boolean surelyContain(BigInteger sum) {
        return isExact ? mayContain(sum) : sum.equals(least()) || sum.equals(most());
    }

    /** All of them where they are few. */
    @Override
    public String toString() {
        if (ranges.size() > FEW) return least() + " to " + most() + ", with " + (ranges.size() - 1) + " gaps";
        return ranges.stream().map(Range::toString).collect(Collectors.joining(" or "));
    }
}
