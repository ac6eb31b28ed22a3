package score.plot;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** An axis of a chart, which fits itself to the values that it must show. */
public final class Axis {
    private static final int MAX_TICKS = 7;

    /** Values that are too close for this many ticks get a linear axis. */
    private static final int MIN_TICKS = 3;

    /** The room at each end, as a fraction of the axis. */
    private static final double MARGIN = 0.05;

    /** Zero has no logarithm, so it gets a tick of its own, this far before the rest of a logarithmic axis. */
    private static final double GAP_AFTER_ZERO = 0.25;

    /** A logarithmic axis reaches at least this factor beyond its values. */
    private static final double ROOM = 1.2;

    /** The ticks within a power of ten, the densest choice first. */
    private static final List<List<Double>> FACTORS =
            List.of(List.of(1d, 1.5, 2d, 3d, 5d, 7d), List.of(1d, 2d, 5d), List.of(1d, 3d), List.of(1d));

    /** @param fraction returns a value's place, from 0 at the start of the axis to 1 at its end */
    record Scale(DoubleUnaryOperator fraction, List<Double> ticks) {}

    private final String name;
    private final Function<double[], Scale> fit;

    private Axis(String name, Function<double[], Scale> fit) {
        this.name = name;
        this.fit = fit;
    }

    public static Axis fromZero(String name) {
        return new Axis(name, values -> linear(DoubleStream.concat(DoubleStream.of(0), DoubleStream.of(values))));
    }

    static Axis linear(String name) {
        return new Axis(name, values -> linear(DoubleStream.of(values)));
    }

    private static Scale linear(DoubleStream values) {
        DoubleSummaryStatistics range = values.summaryStatistics();
        double span = range.getMax() > range.getMin() ? range.getMax() - range.getMin() : 1;
        double low = range.getMin() - MARGIN * span;
        double length = (1 + 2 * MARGIN) * span;
        double power = Math.pow(10, Math.floor(Math.log10(length / MAX_TICKS)));
        double step = DoubleStream.of(power, 2 * power, 5 * power)
                .filter(candidate -> length / candidate <= MAX_TICKS)
                .findFirst()
                .orElse(10 * power);
        List<Double> ticks = LongStream.rangeClosed(
                        (long) Math.ceil(low / step), (long) Math.floor((low + length) / step))
                .mapToObj(multiple -> multiple * step)
                .toList();
        return new Scale(value -> (value - low) / length, ticks);
    }

    public static Axis logarithmic(String name) {
        return new Axis(name, Axis::logarithmic);
    }

    private static Scale logarithmic(double[] values) {
        DoubleSummaryStatistics positive =
                DoubleStream.of(values).filter(value -> value > 0).summaryStatistics();
        if (positive.getCount() == 0) {
            return new Scale(_ -> MARGIN, List.of(0d));
        }
        double room = Math.max(ROOM, Math.pow(positive.getMax() / positive.getMin(), 2 * MARGIN));
        double low = positive.getMin() / room;
        double high = positive.getMax() * room;
        boolean hasZero = positive.getCount() < values.length;
        double start = hasZero ? GAP_AFTER_ZERO : 0;
        if (!hasZero && ticks(FACTORS.getFirst(), low, high).size() < MIN_TICKS) {
            return linear(DoubleStream.of(low, high));
        }
        var ticks = new ArrayList<>(hasZero ? List.of(0d) : List.<Double>of());
        ticks.addAll(FACTORS.stream()
                .map(factors -> ticks(factors, low, high))
                .filter(candidate -> candidate.size() <= MAX_TICKS)
                .findFirst()
                .orElseGet(() -> ticks(FACTORS.getLast(), low, high)));
        return new Scale(
                value -> value > 0 ? start + (1 - start) * Math.log(value / low) / Math.log(high / low) : MARGIN,
                ticks);
    }

    private static List<Double> ticks(List<Double> factors, double low, double high) {
        return IntStream.rangeClosed((int) Math.floor(Math.log10(low)), (int) Math.ceil(Math.log10(high)))
                .boxed()
                .flatMap(power -> factors.stream().map(factor -> factor * Math.pow(10, power)))
                .filter(tick -> low <= tick && tick <= high)
                .toList();
    }

    /** Returns a tick's text, without the error of binary fractions. */
    static String label(double tick) {
        return new BigDecimal(tick, new MathContext(12)).stripTrailingZeros().toPlainString();
    }

    String name() {
        return name;
    }

    Scale fittedTo(DoubleStream values) {
        return fit.apply(values.toArray());
    }
}
