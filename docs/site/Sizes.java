package site;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How long the messages between nodes become while clients write, in characters as {@code --trace} writes them.
 *
 * @param runs by the node's name; the first one stands out
 * @param seconds until clients only read
 */
public record Sizes(Map<String, Transcript> runs, int seconds) implements RunPicture {
    private static final double MILLIS = 1e3;

    private record Point(int second, int characters, String colour) {}

    /** @param commands by the node's name */
    static Sizes measured(Checks checks, Map<String, List<String>> commands, int seconds) throws IOException {
        var runs = new LinkedHashMap<String, Transcript>();
        for (var command : commands.entrySet()) {
            var console = new ArrayList<String>();
            checks.results(
                    Stream.concat(command.getValue().stream(), Stream.of("--trace"))
                            .toList(),
                    console);
            runs.put(command.getKey(), Transcript.of(console));
        }
        return new Sizes(runs, seconds);
    }

    /** The longest message that sets out in this second, the first of which is 0; zero where none does. */
    private static int longest(Transcript run, int second) {
        return run.messages().stream()
                .filter(message -> Math.floor(message.departure() / MILLIS) == second)
                .filter(message ->
                        message.from().startsWith("n") && message.to().startsWith("n"))
                .mapToInt(message -> message.content().length())
                .max()
                .orElse(0);
    }

    @Override
    public String svg() {
        var points = new ArrayList<List<Point>>();
        for (var run : runs.values()) {
            var colour = points.isEmpty() ? "--link" : "--ink";
            points.add(IntStream.range(0, seconds)
                    .mapToObj(second -> new Point(second + 1, longest(run, second), colour))
                    .toList());
        }
        int most = points.stream()
                .flatMap(List::stream)
                .mapToInt(Point::characters)
                .max()
                .orElse(1);
        var chart = new Chart(
                "The largest server message in each second",
                new Chart.Axis("time (s)", "limits: [0.0, " + seconds + ".0], expand: [0.0, 0.0]"),
                new Chart.Axis(
                        "largest server message (characters)",
                        "limits: [0.0, " + 1.1 * most + "], expand: [0.0, 0.0]"));
        var mapping = "mapping: {x: 'second', y: 'characters', color: 'colour'}, size: ";
        for (var line : points) chart.add("geom: 'line', " + mapping + (line == points.getFirst() ? 1.2 : 0.8), line);
        chart.add(
                "geom: 'point', " + mapping + 3.0,
                points.stream().map(List::getLast).toList());
        return chart.svg(List.copyOf(runs.keySet()));
    }

    @Override
    public String table() {
        var heads = Stream.concat(Stream.of("second"), runs.keySet().stream().map(node -> node + " (characters)"));
        var rows = IntStream.range(0, seconds)
                .mapToObj(second -> Stream.concat(
                                Stream.of(second + 1), runs.values().stream().map(run -> longest(run, second)))
                        .toList());
        return RunPicture.table(heads.toList(), rows);
    }
}
