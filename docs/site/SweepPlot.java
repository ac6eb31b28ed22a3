package site;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import score.Figure;
import site.Chart.Point;
import tools.jackson.databind.JsonNode;

/** Shows what each value of a learner's constant costs, against the stage's limits. */
final class SweepPlot {
    /** Values that span more than this ratio get a logarithmic axis. */
    private static final double WIDE_RANGE = 8;

    private static final double MARGIN = 0.04;

    private final JsonNode sweep;

    /** @param sweep an element of {@code sweeps} in the output of {@code score --sweep NAME --json} */
    SweepPlot(JsonNode sweep) {
        this.sweep = sweep;
    }

    /** @param limit the name of the figure's limit in the sweep; empty if no stage limits it */
    private record Series(Figure figure, String name, String limit) {}

    /** Returns plots of messages and bytes and, if the workload has latency or lag, a plot of that. */
    List<String> svgs() {
        var plots = new ArrayList<String>();
        List<Series> times = Stream.of(
                        new Series(Figure.MAX, "max", "max_millis"),
                        new Series(Figure.P50, "median", "median_millis"),
                        new Series(Figure.LAG, "max lag", ""))
                .filter(this::hasLine)
                .toList();
        var messages = new Series(Figure.SERVERS, "messages", "server_messages_per_op");
        if (hasLine(messages)) {
            plots.add(svg(Figure.SERVERS.label(), List.of(messages)));
        }
        var bytes = new Series(Figure.BYTES, "bytes", "");
        if (hasLine(bytes)) {
            plots.add(svg(Figure.BYTES.label(), List.of(bytes)));
        }
        if (!times.isEmpty()) {
            plots.add(svg(times.getFirst().figure() == Figure.LAG ? "lag (ms)" : "latency (ms)", times));
        }
        return plots;
    }

    private boolean hasLine(Series series) {
        return points(series).size() > 1;
    }

    private String svg(String quantity, List<Series> lines) {
        List<Point> all =
                lines.stream().flatMap(series -> points(series).stream()).toList();
        double highest = DoubleStream.concat(
                        all.stream().mapToDouble(Point::y),
                        lines.stream().flatMapToDouble(series -> limit(series).stream()))
                .reduce(1, Math::max);
        var chart = new Chart(
                "Sweep: " + quantity + " against " + constant(),
                valueAxis(all),
                Chart.Axis.fromZero(quantity, highest, MARGIN));
        for (Series series : lines) {
            List<Point> points = points(series);
            List<Point> line = points.stream()
                    .map(point -> new Point(point.x(), point.y(), "--link"))
                    .toList();
            chart.add("geom: 'line'", 1.2, line);
            chart.add("geom: 'point'", 3.0, points);
            chart.mark(series.name(), points.getLast());
            limit(series).ifPresent(limit -> addLimit(chart, series, points, limit));
        }
        return chart.svg();
    }

    private static void addLimit(Chart chart, Series series, List<Point> points, double limit) {
        var start = new Point(points.getFirst().x(), limit, "--ink");
        var end = new Point(points.getLast().x(), limit, "--ink");
        chart.add("geom: 'line', linetype: 'dashed'", 0.6, List.of(start, end));
        chart.mark(series.name() + " limit", end);
    }

    private Chart.Axis valueAxis(List<Point> points) {
        double least = points.getFirst().x();
        boolean isWide = least > 0 && points.getLast().x() > WIDE_RANGE * least;
        return isWide
                ? Chart.Axis.logarithmic(constant(), points.stream().mapToDouble(Point::x))
                : new Chart.Axis(constant(), "expand: [" + MARGIN + ", 0.0]");
    }

    /** The name goes into the plot's specification, so it keeps only what a qualified Java name can hold. */
    private String constant() {
        String name = sweep.path("dimension").asString("").replaceAll("[^\\p{javaJavaIdentifierPart}.]|\\p{C}", "");
        return sweep.at("/constant/unit").asString("").equals("ms") ? name + " (ms)" : name;
    }

    private OptionalDouble limit(Series series) {
        JsonNode limit = sweep.at("/constant/limits").path(series.limit());
        return limit.isNumber() ? OptionalDouble.of(limit.doubleValue()) : OptionalDouble.empty();
    }

    private List<Point> points(Series series) {
        var points = new ArrayList<Point>();
        for (JsonNode row : sweep.path("rows")) {
            Score score = Score.of(row);
            if (score.figures().containsKey(series.figure())) {
                String colour = score.isCorrect() ? "--link" : "--fault";
                points.add(
                        new Point(row.path("value").asDouble(0), score.figures().get(series.figure()), colour));
            }
        }
        return points;
    }
}
