package site;

import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import score.plot.Axis;
import score.plot.Chart;
import score.plot.Point;
import tools.jackson.databind.JsonNode;

/** How many operations nodes answer from second to second, with the times shaded at which the network was cut. */
public final class OverTime implements RunPicture {
    private static final double NANOS = 1e9;
    private static final double MILLIS = 1e3;
    private static final int MOST_SECONDS = 20; // clients begin nothing later in the official runs; then all is quiet

    private record Cut(double begin, double end) {}

    private final String stage;
    private final List<Cut> cuts; // in seconds
    private final SequencedMap<String, int[]> answered = new LinkedHashMap<>();

    /** @param cuts all that happened to the network; the same for all nodes, since the seed decides it */
    public OverTime(String stage, List<RecordedRun.Fault> cuts) {
        this.stage = stage;
        this.cuts = cuts.stream()
                .filter(RecordedRun.Fault::cutsAnyLink) // some have all on one side
                .filter(cut -> cut.begin() / MILLIS < MOST_SECONDS)
                .map(cut -> new Cut(cut.begin() / MILLIS, Math.min(MOST_SECONDS, cut.end() / MILLIS)))
                .toList();
    }

    /**
     * @param node its name in the picture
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
        var chart = new Chart(
                "Successful operations per second in a run of " + stage,
                Axis.fromZero("time (s)"),
                Axis.fromZero("successful operations per second"));
        cuts.forEach(cut -> chart.shade("partition", cut.begin, cut.end));
        answered.forEach((node, counts) -> {
            var points = IntStream.range(0, MOST_SECONDS)
                    .mapToObj(second -> new Point(second + 0.5, counts[second]))
                    .toList();
            chart.curve(node, node, points, points.get(clearestSecond()));
        });
        return chart.svg();
    }

    /** Returns the second in which the lines are furthest apart, so that a name belongs clearly to one. */
    private int clearestSecond() {
        return IntStream.range(0, MOST_SECONDS)
                .boxed()
                .max(Comparator.comparingInt(this::spread))
                .orElseThrow();
    }

    private int spread(int second) {
        IntSummaryStatistics counts =
                answered.values().stream().mapToInt(each -> each[second]).summaryStatistics();
        return counts.getMax() - counts.getMin();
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
