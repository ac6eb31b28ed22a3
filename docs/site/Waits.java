package site;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import score.plot.Axis;
import score.plot.Chart;
import score.plot.Point;
import tools.jackson.databind.JsonNode;

/** How long clients wait for their answers: the share of them that has come after so many milliseconds. */
public final class Waits implements RunPicture {
    private static final double NANOS_A_MILLI = 1e6;

    private final Map<String, List<Double>> waits = new LinkedHashMap<>(); // in ms, the shortest first

    /** @param histories by node, as {@code check --history} writes them; the first one has its median and p95 marked */
    public Waits(Map<String, List<JsonNode>> histories) {
        histories.forEach((node, history) -> waits.put(node, waits(history)));
    }

    private static List<Double> waits(List<JsonNode> history) {
        var begun = new HashMap<JsonNode, Long>(); // by client, each of which has one operation at a time
        var waits = new ArrayList<Double>();
        for (var operation : history) {
            long time = operation.get("time").longValue();
            if (operation.get("type").stringValue().equals("invoke")) begun.put(operation.get("process"), time);
            else if (operation.get("type").stringValue().equals("ok"))
                waits.add((time - begun.get(operation.get("process"))) / NANOS_A_MILLI);
        }
        return waits.stream().sorted().toList();
    }

    /** The least time in which so many of the answers came. */
    private double within(int percent, String node) {
        var sorted = waits.get(node);
        return sorted.get(Math.max(0, Math.ceilDiv(percent * sorted.size(), 100) - 1));
    }

    @Override
    public String svg() {
        var nodes = List.copyOf(waits.keySet());
        var chart = new Chart(
                "How long clients wait for a reply",
                Axis.fromZero("time since the request (ms)"),
                Axis.fromZero("replies received (%)"));
        for (var node : nodes) {
            var points = IntStream.rangeClosed(0, 100)
                    .mapToObj(percent -> new Point(within(percent, node), percent))
                    .toList();
            chart.line(node, points);
            chart.mark(node, node + ": max", points.getLast());
            if (node.equals(nodes.getFirst())) {
                chart.mark(node, "median", points.get(50));
                chart.mark(node, "p95", points.get(95));
            }
        }
        return chart.svg();
    }

    @Override
    public String table() {
        var heads =
                Stream.concat(Stream.of("percentile"), waits.keySet().stream().map(node -> node + " (ms)"));
        var rows = Stream.of(10, 25, 50, 75, 90, 95, 99, 100)
                .map(percent -> Stream.concat(
                                Stream.of(String.valueOf(percent)),
                                waits.keySet().stream()
                                        .map(node -> String.format(Locale.ROOT, "%.0f", within(percent, node))))
                        .toList());
        return RunPicture.table(heads.toList(), rows);
    }
}
