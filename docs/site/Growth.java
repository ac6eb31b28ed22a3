package site;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import score.Figure;
import score.RunOption;
import score.plot.Axis;
import score.plot.Chart;
import score.plot.Point;
import tools.jackson.databind.JsonNode;

/** Shows how the cost of one or two solutions grows with an option of the run. */
public final class Growth implements RunPicture {
    private static final String MESSAGES = Figure.SERVERS.label();

    private final List<JsonNode> sweeps;

    /** @param document the output of {@code score --sweep --json}, for one dimension */
    public Growth(JsonNode document) {
        this.sweeps = document.get("sweeps").valueStream().toList();
        if (sweeps.stream().map(sweep -> sweep.get("dimension")).distinct().count() != 1) {
            throw new BrokenBook(List.of("a :plot-growth: shows one dimension: give --sweep a single range"));
        }
    }

    private RunOption option() {
        return RunOption.named(sweeps.getFirst().get("dimension").stringValue())
                .orElseThrow(
                        () -> new BrokenBook(List.of("a :plot-growth: shows an option of the run, not a constant")));
    }

    private String dimension() {
        return option().label();
    }

    /** Returns the points that a logarithmic scale can show. */
    private static List<Point> points(JsonNode sweep, String figure) {
        return sweep.get("rows")
                .valueStream()
                .map(row ->
                        new Point(row.get("value").asDouble(), row.at(figure).asDouble()))
                .filter(point -> point.x() > 0 && point.y() > 0)
                .toList();
    }

    @Override
    public String svg() {
        return option() == RunOption.TIME_LIMIT ? bytesAndMessages() : messages();
    }

    /** A longer run gives the nodes more state, which shows in the size of messages and not in their number. */
    private String bytesAndMessages() {
        var chart = new Chart(
                "Server bytes and messages per operation against " + dimension(),
                Axis.logarithmic(dimension()),
                Axis.logarithmic("cost per operation, relative to the shortest run"));
        for (JsonNode sweep : sweeps) {
            addCurve(chart, sweep, ": bytes", relative(points(sweep, "/cost/server_bytes_per_op")));
            addCurve(chart, sweep, ": messages", relative(points(sweep, "/cost/server_msgs_per_op/mean")));
        }
        return chart.svg();
    }

    private static void addCurve(Chart chart, JsonNode sweep, String suffix, List<Point> points) {
        String design = sweep.get("answer").stringValue();
        if (!points.isEmpty()) {
            chart.curve(design, design + suffix, points, points.getLast());
        }
    }

    private static List<Point> relative(List<Point> line) {
        return line.stream()
                .map(point -> new Point(point.x(), point.y() / line.getFirst().y()))
                .toList();
    }

    private String messages() {
        var chart = new Chart(
                "Messages per operation against " + dimension(),
                Axis.logarithmic(dimension()),
                Axis.logarithmic(MESSAGES));
        sweeps.forEach(sweep -> addCurve(chart, sweep, "", points(sweep, "/cost/server_msgs_per_op/mean")));
        List<Point> bound = points(sweeps.getFirst(), "/bound_per_op");
        if (!bound.isEmpty()) {
            chart.bound("lower bound", bound);
        }
        return chart.svg();
    }

    @Override
    public String table() {
        var rows = new ArrayList<List<String>>();
        for (JsonNode sweep : sweeps) {
            for (JsonNode row : sweep.get("rows")) {
                rows.add(cells(sweep.get("answer").stringValue(), row));
            }
        }
        return RunPicture.table(
                List.of("solution", dimension(), "verdict", MESSAGES, Figure.BYTES.label(), "max latency or lag (ms)"),
                rows.stream());
    }

    private static List<String> cells(String solution, JsonNode row) {
        Score score = Score.of(row);
        Map<Figure, Double> figures = score.figures();
        return List.of(
                solution,
                row.get("value").asString(),
                score.verdictCell(),
                Figure.SERVERS.cell(figures),
                Figure.BYTES.cell(figures),
                (figures.containsKey(Figure.LAG) ? Figure.LAG : Figure.MAX).cell(figures));
    }
}
