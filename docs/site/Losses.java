package site;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import score.plot.Axis;
import score.plot.Chart;
import score.plot.Point;
import tools.jackson.databind.JsonNode;

/**
 * How many updates nodes lose, by how much they are asked.
 *
 * @param nodes their names
 */
public record Losses(List<String> nodes, List<Row> rows) implements RunPicture {
    private static final List<Integer> RATES = List.of(25, 50, 100, 200, 400, 800);

    /**
     * What was lost at one rate.
     *
     * @param lost updates in a thousand transactions, by node
     */
    public record Row(int rate, List<Double> lost) {}

    /** @param words of a command that lacks its rate */
    static Losses measured(Checks checks, List<String> words) throws IOException {
        var nodes =
                words.stream().filter(word -> word.endsWith(".java")).map(word -> word.replaceAll(".*/|\\.java$", ""));
        var rows = new ArrayList<Row>();
        for (int rate : RATES) {
            var command = Stream.concat(words.stream(), Stream.of("--no-story", "--rate", String.valueOf(rate)));
            var runs = checks.output("check", command.toList(), "--json").json().get("runs");
            rows.add(new Row(rate, runs.valueStream().map(Losses::lost).toList()));
        }
        return new Losses(nodes.toList(), rows);
    }

    private static double lost(JsonNode run) {
        return 1000
                * run.get("anomalies")
                        .valueStream()
                        .filter(anomaly -> anomaly.get("type").stringValue().equals("lost-update"))
                        .mapToInt(anomaly -> anomaly.get("count").intValue())
                        .sum()
                / run.get("ops").doubleValue();
    }

    @Override
    public String svg() {
        var chart = new Chart(
                "Lost updates against the transaction rate",
                Axis.logarithmic("transactions per second"),
                Axis.fromZero("lost updates per 1,000 transactions"));
        for (int i = 0; i < nodes.size(); i++) {
            int node = i;
            var points = rows.stream()
                    .map(row -> new Point(row.rate, row.lost.get(node)))
                    .toList();
            chart.curve(nodes.get(node), points);
        }
        return chart.svg();
    }

    @Override
    public String table() {
        return RunPicture.table(
                Stream.concat(Stream.of("transactions per second"), nodes.stream())
                        .toList(),
                rows.stream()
                        .map(row -> Stream.concat(
                                        Stream.of(String.valueOf(row.rate)),
                                        row.lost.stream().map(lost -> String.format(Locale.ROOT, "%.1f", lost)))
                                .toList()));
    }
}
