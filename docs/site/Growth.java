package site;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import site.Chart.Point;
import tools.jackson.databind.JsonNode;

/** Shows how the cost of one or two solutions grows with the number of nodes, the rate or the network's latency. */
public final class Growth implements RunPicture {
    private static final String MESSAGES = "server messages per operation";

    private final List<JsonNode> sweeps;

    /** @param document the output of {@code score --sweep --json}, for one dimension */
    public Growth(JsonNode document) {
        this.sweeps = document.get("sweeps").valueStream().toList();
        if (sweeps.stream().map(sweep -> sweep.get("dimension")).distinct().count() != 1) {
            throw new BrokenBook(List.of("a :growth: plot shows one dimension: give --sweep a single range"));
        }
    }

    private String dimension() {
        return switch (sweeps.getFirst().get("dimension").stringValue()) {
            case "rate" -> "operations per second";
            case "latency" -> "network latency (ms)";
            default -> "nodes";
        };
    }

    /** Returns the points that a logarithmic scale can show. */
    private static List<Point> points(JsonNode sweep, String figure, String colour) {
        return sweep.get("rows")
                .valueStream()
                .map(row ->
                        new Point(row.get("value").asDouble(), row.at(figure).asDouble(), colour))
                .filter(point -> point.x() > 0 && point.y() > 0)
                .toList();
    }

    @Override
    public String svg() {
        var lines = new LinkedHashMap<String, List<Point>>();
        for (JsonNode sweep : sweeps) {
            List<Point> line = points(sweep, "/cost/server_msgs_per_op/mean", lines.isEmpty() ? "--link" : "--ink");
            if (!line.isEmpty()) {
                lines.put(sweep.get("answer").stringValue(), line);
            }
        }
        List<Point> bound = points(sweeps.getFirst(), "/bound_per_op", "--ink");
        List<Point> all = Stream.concat(lines.values().stream().flatMap(List::stream), bound.stream())
                .toList();
        var chart = new Chart(
                "Messages per operation against " + dimension(),
                Chart.Axis.logarithmic(dimension(), all.stream().mapToDouble(Point::x)),
                Chart.Axis.logarithmic(MESSAGES, all.stream().mapToDouble(Point::y)));
        lines.forEach((name, line) -> chart.line(name, 1.2, line));
        if (!bound.isEmpty()) {
            chart.add("geom: 'line', linetype: 'dashed'", 0.8, bound);
            chart.mark("lower bound", bound.getLast());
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
                List.of("solution", dimension(), "verdict", MESSAGES, "max latency or lag (ms)"), rows.stream());
    }

    private static List<String> cells(String solution, JsonNode row) {
        JsonNode lag = row.at("/cost/worst_lag_ms");
        JsonNode slowest = lag.isNumber() ? lag : row.at("/cost/stable_latency_ms/max");
        String problem = row.get("problem").stringValue();
        return List.of(
                solution,
                row.get("value").asString(),
                row.get("verdict").stringValue() + (problem.isEmpty() ? "" : " (" + problem + ")"),
                Figure.SERVERS.format(row.at("/cost/server_msgs_per_op/mean").asDouble()),
                slowest.isNumber() ? Figure.MAX.format(slowest.asDouble()) : "");
    }
}
