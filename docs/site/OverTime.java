package site;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** How many operations nodes answer from second to second, with the times shaded at which the network was cut. */
public final class OverTime implements RunPicture {
    private static final double NANOS = 1e9;
    private static final double MILLIS = 1e3;
    private static final int MOST_SECONDS = 20; // clients begin nothing later in the official runs; then all is quiet

    /** Each second's count stands at its middle. */
    private record Point(double second, int operations, String colour) {}

    private final String stage;
    private final List<Transcript.Spell> cuts; // in seconds
    private final Map<String, int[]> answered = new LinkedHashMap<>();

    /** @param cuts all that happened to the network; the same for all nodes, since the seed decides it */
    public OverTime(String stage, List<Transcript.Spell> cuts) {
        this.stage = stage;
        this.cuts = cuts.stream()
                .filter(cut -> cut.what().matches("partition: .+ \\| .+")) // some have all on one side
                .filter(cut -> cut.begin() / MILLIS < MOST_SECONDS)
                .map(cut -> new Transcript.Spell(
                        cut.what(), cut.begin() / MILLIS, Math.min(MOST_SECONDS, cut.end() / MILLIS)))
                .toList();
    }

    /**
     * @param node its name in the picture; the first one stands out
     * @param history as {@code check --history} writes it
     */
    public void add(String node, List<JsonNode> history) {
        var counts = new int[MOST_SECONDS];
        for (var operation : history) {
            int second = (int) (operation.get("time").longValue() / NANOS);
            if (operation.get("type").stringValue().equals("ok") && second < MOST_SECONDS) counts[second]++;
        }
        answered.put(node, counts);
    }

    @Override
    public String svg() {
        int most = answered.values().stream().flatMapToInt(IntStream::of).max().orElse(1);
        var chart = new Chart(
                "Successful operations per second in a run of " + stage,
                new Chart.Axis("time (s)", "limits: [0.0, " + MOST_SECONDS + ".0], expand: [0.0, 0.0]"),
                new Chart.Axis(
                        "successful operations per second (shaded: partitions)",
                        "limits: [0.0, " + 1.1 * most + "], expand: [0.0, 0.0]"));
        chart.add(
                "geom: 'rect', mapping: {xmin: 'begin', xmax: 'end'}, ymin: 0.0, ymax: " + 1.1 * most
                        + ", fill: '--fault', alpha: 0.1, size: 0.0",
                cuts);
        var mapping = "mapping: {x: 'second', y: 'operations', color: 'colour'}, size: ";
        var ends = new ArrayList<Point>();
        for (var counts : answered.values()) {
            boolean isFirst = ends.isEmpty();
            var points = IntStream.range(0, MOST_SECONDS)
                    .mapToObj(second -> new Point(second + 0.5, counts[second], isFirst ? "--link" : "--ink"))
                    .toList();
            chart.add("geom: 'line', " + mapping + (isFirst ? 1.2 : 0.8), points);
            ends.add(points.getLast());
        }
        chart.add("geom: 'point', " + mapping + 3.0, ends);
        return chart.svg(List.copyOf(answered.keySet()));
    }

    @Override
    public String table() {
        return RunPicture.table(
                Stream.concat(Stream.of("second", "network"), answered.keySet().stream())
                        .toList(),
                IntStream.range(0, MOST_SECONDS)
                        .mapToObj(second -> Stream.concat(
                                        Stream.of(second + 1, isCut(second) ? "partitioned" : "connected"),
                                        answered.values().stream().map(counts -> counts[second]))
                                .toList()));
    }

    private boolean isCut(int second) {
        return cuts.stream().anyMatch(cut -> cut.begin() < second + 1 && cut.end() > second);
    }
}
