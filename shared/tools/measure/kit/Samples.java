package tools.measure.kit;

import java.util.Collection;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/** One or more measurements of the same quantity. */
public final class Samples {
    private final double[] sorted;

    public Samples(DoubleStream values) {
        sorted = values.sorted().toArray();
    }

    public static <T> Samples of(Collection<T> runs, ToDoubleFunction<T> figure) {
        return new Samples(runs.stream().mapToDouble(figure));
    }

    /** Returns the middle value, or the mean of the two middle values. */
    public double median() {
        return (sorted[(sorted.length - 1) / 2] + upperMedian()) / 2;
    }

    /** Returns the middle value, or the larger of the two middle values. */
    public double upperMedian() {
        return sorted[sorted.length / 2];
    }

    public double min() {
        return sorted[0];
    }

    public double max() {
        return sorted[sorted.length - 1];
    }
}
