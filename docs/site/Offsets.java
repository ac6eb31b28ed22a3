package site;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import score.plot.Axis;
import score.plot.Chart;
import score.plot.Point;
import tools.jackson.databind.JsonNode;

/** How a log grows, and how far each of its readers has come. */
public final class Offsets implements RunPicture {
    private static final double NANOS = 1e9;

    private record Step(double second, int offset) {}

    private final int seconds;
    private final List<Step> log = new ArrayList<>(List.of(new Step(0, 0)));
    private final Map<Integer, List<Step>> readers = new LinkedHashMap<>();

    /**
     * @param history of a run with one log, as {@code check --history} writes it
     * @param seconds until everybody reads all again
     */
    public Offsets(List<JsonNode> history, int seconds) {
        this.seconds = seconds;
        for (var operation : history) {
            double second = operation.get("time").longValue() / NANOS;
            if (!operation.get("type").stringValue().equals("ok") || second > seconds) continue;
            if (operation.get("f").stringValue().equals("assign")) continue; // a reader chooses its logs
            for (var action : operation.get("value"))
                take(action, second, operation.get("process").intValue());
        }
        log.add(new Step(seconds, log.getLast().offset));
        readers.values().forEach(steps -> steps.add(new Step(seconds, steps.getLast().offset)));
    }

    /** @param action {@code ["send", key, [offset, message]]} or {@code ["poll", {key: [[offset, message], ...]}]} */
    private void take(JsonNode action, double second, int client) {
        if (action.get(0).stringValue().equals("send"))
            log.add(new Step(second, action.get(2).get(0).intValue() + 1));
        else
            for (var messages : action.get(1))
                readers.computeIfAbsent(client, begins -> new ArrayList<>(List.of(new Step(second, 0))))
                        .add(new Step(
                                second, messages.get(messages.size() - 1).get(0).intValue() + 1));
    }

    @Override
    public String svg() {
        var chart = new Chart("A log and its consumers", Axis.fromZero("time (s)"), Axis.fromZero("next offset"));
        chart.line("the log", stairs(log));
        chart.mark("the log", "the log", stairs(log).getLast());
        var names = names().iterator();
        for (var steps : readers.values()) {
            List<Point> stairs = stairs(steps);
            String name = names.next();
            chart.line(name, stairs);
            chart.mark(name, name, stairs.getFirst());
        }
        return chart.svg();
    }

    /** An offset holds until the next step. */
    private static List<Point> stairs(List<Step> steps) {
        var points = new ArrayList<Point>();
        for (Step step : steps) {
            if (!points.isEmpty()) {
                points.add(new Point(step.second, points.getLast().y()));
            }
            points.add(new Point(step.second, step.offset));
        }
        return points;
    }

    private Stream<String> names() {
        return IntStream.rangeClosed(1, readers.size()).mapToObj(number -> "consumer " + number);
    }

    @Override
    public String table() {
        var columns = Stream.concat(Stream.of(log), readers.values().stream())
                .map(steps -> {
                    var offsets = new TreeMap<Double, Integer>();
                    steps.forEach(step -> offsets.put(step.second, step.offset));
                    return offsets;
                })
                .toList();
        return RunPicture.table(
                Stream.concat(Stream.of("second", "the log"), names()).toList(),
                IntStream.rangeClosed(1, seconds)
                        .mapToObj(second -> Stream.concat(
                                        Stream.of(second),
                                        columns.stream()
                                                .map(offsets -> offsets.floorEntry((double) second))
                                                .map(step -> step == null ? "" : step.getValue()))
                                .toList()));
    }
}
