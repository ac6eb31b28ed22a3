package score.plot;

import bench.run.Limits;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import score.Figure;
import score.Sweeps;

/** Shows what each value of a learner's constant costs, against the stage's limits. */
public final class SweepPlot {
    /** Values that span more than this ratio get a logarithmic axis. */
    private static final double WIDE_RANGE = 8;

    private final Sweeps.OfAnswer sweep;

    public SweepPlot(Sweeps.OfAnswer sweep) {
        this.sweep = sweep;
    }

    /** @param limit null if the stage has none */
    private record Series(Figure figure, String name, Double limit) {}

    /** Returns the plots that have something to show, by their subjects: messages, bytes, latency and lag. */
    public Map<String, String> svgs() {
        Limits limits = sweep.constant().limits();
        var plots = new LinkedHashMap<String, String>();
        plot(Figure.SERVERS.label(), new Series(Figure.SERVERS, "messages", limits.serverMessagesPerOp()))
                .ifPresent(svg -> plots.put("messages", svg));
        plot(Figure.BYTES.label(), new Series(Figure.BYTES, "bytes", null)).ifPresent(svg -> plots.put("bytes", svg));
        plot(
                        "latency (ms)",
                        new Series(Figure.MAX, "max", limits.maxMillis()),
                        new Series(Figure.P50, "median", limits.medianMillis()))
                .ifPresent(svg -> plots.put("latency", svg));
        plot("lag (ms)", new Series(Figure.LAG, "max lag", null)).ifPresent(svg -> plots.put("lag", svg));
        return plots;
    }

    private Optional<String> plot(String quantity, Series... series) {
        List<Series> lines = Stream.of(series).filter(this::hasLine).toList();
        return lines.isEmpty() ? Optional.empty() : Optional.of(svg(quantity, lines));
    }

    private boolean hasLine(Series series) {
        List<Point> points = points(series);
        return points.size() > 1 && points.stream().anyMatch(point -> point.y() > 0);
    }

    private String svg(String quantity, List<Series> lines) {
        var chart = new Chart(
                "Sweep: " + quantity + " against " + constant(),
                valueAxis(points(lines.getFirst())),
                Axis.fromZero(quantity));
        for (Series series : lines) {
            List<Point> points = points(series);
            chart.curve(sweep.answer(), sweep.answer() + ": " + series.name(), points, points.getLast());
            if (series.limit() != null) {
                var start = new Point(points.getFirst().x(), series.limit());
                var end = new Point(points.getLast().x(), series.limit());
                chart.bound(series.name() + " limit", List.of(end, start));
            }
        }
        chart.explainHollowDots("fails");
        return chart.svg();
    }

    private Axis valueAxis(List<Point> points) {
        double least = points.getFirst().x();
        boolean isWide = least > 0 && points.getLast().x() > WIDE_RANGE * least;
        return isWide ? Axis.logarithmic(constant()) : Axis.linear(constant());
    }

    private String constant() {
        return sweep.constant().unit().equals("ms") ? sweep.dimension() + " (ms)" : sweep.dimension();
    }

    private List<Point> points(Series series) {
        return sweep.rows().stream()
                .filter(row -> row.cost().figures().containsKey(series.figure()))
                .filter(row -> series.figure().isKnownIn(row.cost().figures()))
                .map(row -> new Point(
                        row.value().doubleValue(), row.cost().figures().get(series.figure()), !row.isRight()))
                .sorted(Comparator.comparingDouble(Point::x))
                .toList();
    }
}
