package site;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import score.plot.Axis;
import score.plot.Chart;
import score.plot.Point;
import tools.jackson.databind.JsonNode;

/** How many values reads have carried up to each second, and how many of them the reader did not have yet. */
public final class Reads implements RunPicture {
    private static final double NANOS = 1e9;

    private record Second(int second, int broadcast, int carried, int fresh) {}

    private final List<Second> seconds = new ArrayList<>();

    /** @param history as {@code check --history} writes it */
    public Reads(List<JsonNode> history) {
        Map<JsonNode, Set<JsonNode>> known = new HashMap<>(); // by client
        int broadcast = 0;
        int carried = 0;
        int fresh = 0;
        seconds.add(new Second(0, 0, 0, 0));
        for (var operation : history) {
            while (operation.get("time").longValue() >= seconds.size() * NANOS)
                seconds.add(new Second(seconds.size(), broadcast, carried, fresh));
            if (!operation.get("type").stringValue().equals("ok")) continue;
            if (operation.get("f").stringValue().equals("broadcast")) broadcast++;
            else
                for (var value : operation.get("value")) {
                    carried++;
                    if (known.computeIfAbsent(operation.get("process"), client -> new HashSet<>())
                            .add(value)) fresh++;
                }
        }
        while (seconds.getLast().carried == seconds.get(seconds.size() - 2).carried)
            seconds.removeLast(); // all is quiet
    }

    @Override
    public String svg() {
        var chart = new Chart(
                "Values returned by reads",
                Axis.fromZero("time (s)"),
                Axis.fromZero("values returned by all reads so far"));
        var all = seconds.stream()
                .map(each -> new Point(each.second, each.carried))
                .toList();
        var fresh =
                seconds.stream().map(each -> new Point(each.second, each.fresh)).toList();
        chart.curve("all values", all);
        chart.curve("new values", fresh);
        return chart.svg();
    }

    @Override
    public String table() {
        return RunPicture.table(
                List.of("second", "values broadcast", "values returned by reads", "new to the client"),
                seconds.stream().map(each -> List.of(each.second, each.broadcast, each.carried, each.fresh)));
    }
}
