package score.plot;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** An axis of a chart, which fits itself to the values that it must show. It has a tick at each end. */
public final class Axis {
    /** Values that are too close for this many ticks get a linear axis. */
    private static final int MIN_TICKS = 4;

    /** A value may pass a tick by this fraction, the error of binary fractions. */
    private static final double TOLERANCE = 1e-9;

    /** Zero has no logarithm, so it gets a tick of its own, this far before the rest of a logarithmic axis. */
    private static final double GAP_AFTER_ZERO = 0.15;

    /** The ticks within a power of ten, the densest choice first. */
    private static final List<List<Double>> FACTORS =
            List.of(List.of(1d, 1.5, 2d, 3d, 5d, 7d), List.of(1d, 2d, 5d), List.of(1d, 3d), List.of(1d));

    /** @param fraction returns a value's place, from 0 at the start of the axis to 1 at its end */
    record Scale(DoubleUnaryOperator fraction, List<Double> ticks) {}

    private interface Fit {
        Scale to(double[] values, int maxTicks);
    }

    private final String name;
    private final Fit fit;

    private Axis(String name, Fit fit) {
        this.name = name;
        this.fit = fit;
    }

    public static Axis fromZero(String name) {
        return new Axis(
                name,
                (values, maxTicks) -> linear(
                        DoubleStream.concat(DoubleStream.of(0), DoubleStream.of(values))
                                .toArray(),
                        maxTicks));
    }

    static Axis linear(String name) {
        return new Axis(name, Axis::linear);
    }

    private static Scale linear(double[] values, int maxTicks) {
        double low = DoubleStream.of(values).min().orElse(0);
        double high = DoubleStream.of(values).filter(value -> value > low).max().orElse(low + 1);
        double power = Math.pow(10, Math.floor(Math.log10((high - low) / maxTicks)));
        List<Double> ticks = DoubleStream.of(1, 2, 5, 10, 20)
                .mapToObj(factor -> multiples(factor * power, low, high))
                .filter(candidate -> candidate.size() <= maxTicks)
                .findFirst()
                .orElseThrow();
        return new Scale(value -> (value - ticks.getFirst()) / (ticks.getLast() - ticks.getFirst()), ticks);
    }

    private static List<Double> multiples(double step, double low, double high) {
        return LongStream.rangeClosed(
                        (long) Math.floor(low / step + TOLERANCE), (long) Math.ceil(high / step - TOLERANCE))
                .mapToObj(multiple -> multiple * step)
                .toList();
    }

    public static Axis logarithmic(String name) {
        return new Axis(name, Axis::logarithmic);
    }

    private static Scale logarithmic(double[] values, int maxTicks) {
        DoubleSummaryStatistics positive =
                DoubleStream.of(values).filter(value -> value > 0).summaryStatistics();
        if (positive.getCount() == 0 || ticks(FACTORS.getFirst(), positive).size() < MIN_TICKS) {
            return linear(values, maxTicks);
        }
        boolean hasZero = positive.getCount() < values.length;
        List<Double> ticks = FACTORS.stream()
                .map(factors -> ticks(factors, positive))
                .filter(candidate -> candidate.size() <= (hasZero ? maxTicks - 1 : maxTicks))
                .findFirst()
                .orElseGet(() -> ticks(FACTORS.getLast(), positive));
        double start = hasZero ? GAP_AFTER_ZERO : 0;
        double length = Math.log(ticks.getLast() / ticks.getFirst());
        return new Scale(
                value -> value > 0 ? start + (1 - start) * Math.log(value / ticks.getFirst()) / length : 0,
                hasZero ? Stream.concat(Stream.of(0d), ticks.stream()).toList() : ticks);
    }

    /** Returns the ticks from the last one at or below the range to the first one at or above it. */
    private static List<Double> ticks(List<Double> factors, DoubleSummaryStatistics range) {
        List<Double> ticks = IntStream.rangeClosed(
                        (int) Math.floor(Math.log10(range.getMin())), (int) Math.ceil(Math.log10(range.getMax())))
                .boxed()
                .flatMap(power -> factors.stream().map(factor -> factor * Math.pow(10, power)))
                .toList();
        long upToMin = ticks.stream()
                .filter(tick -> tick <= range.getMin() * (1 + TOLERANCE))
                .count();
        long belowMax = ticks.stream()
                .filter(tick -> tick < range.getMax() * (1 - TOLERANCE))
                .count();
        return ticks.subList((int) upToMin - 1, (int) belowMax + 1);
    }

    /** Returns a tick's text, with thousands separators and without the error of binary fractions. */
    static String label(double tick) {
        BigDecimal rounded = new BigDecimal(tick, new MathContext(12)).stripTrailingZeros();
        return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
    }

    String name() {
        return name;
    }

    Scale fittedTo(DoubleStream values, int maxTicks) {
        return fit.to(values.toArray(), maxTicks);
    }
}
