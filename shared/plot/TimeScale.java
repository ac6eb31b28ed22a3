package plot;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;

/** A logarithmic scale of milliseconds. Zero has no logarithm, so it gets a tick of its own, left of all others. */
record TimeScale(double leastPositive) {
    private static final double GAP_TO_ZERO = 5;
    private static final double ROOM = 1.25;

    static TimeScale of(DoubleStream millis) {
        return new TimeScale(millis.filter(value -> value > 0).min().orElse(1));
    }

    double position(double millis) {
        return Math.max(millis, leastPositive / GAP_TO_ZERO);
    }

    Chart.Axis axis(String name, double[] positions) {
        double zero = position(0);
        if (DoubleStream.of(positions).allMatch(position -> position > zero)) {
            return Chart.Axis.logarithmic(name, DoubleStream.of(positions));
        }
        double end = 2 * DoubleStream.of(positions).max().orElseThrow();
        var ticks = new ArrayList<>(List.of(zero));
        var labels = new ArrayList<>(List.of("'0'"));
        for (long power = 1; power <= end; power *= 10) {
            for (long tick : List.of(power, 3 * power)) {
                if (tick >= leastPositive / 2 && tick <= end) {
                    ticks.add((double) tick);
                    labels.add("'" + tick + "'");
                }
            }
        }
        String scale = "trans: 'log10', breaks: %s, labels: %s, limits: [%s, %s], expand: [0.0, 0.0]";
        return new Chart.Axis(name, scale.formatted(ticks, labels, zero / ROOM, end));
    }
}
