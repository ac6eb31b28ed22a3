package workshop.judge;

import bench.explain.graph.EventGraph;
import bench.report.Excerpt;
import java.util.ArrayList;
import java.util.List;
import sim.event.Event;
import text.Durations;

/** What the nodes logged in a traced run, with the times that the explanation's timeline uses. */
final class TimedLog {
    private static final int ENTRIES_AT_EACH_END = 100;

    private TimedLog() {}

    /** A long log loses its middle, because a failure usually shows at the end. */
    static List<String> of(EventGraph graph) {
        List<Integer> entries = graph.idsOf(Event.Logged.class).boxed().toList();
        int omitted = entries.size() - 2 * ENTRIES_AT_EACH_END;
        if (omitted <= 0) {
            return lines(graph, entries);
        }
        var lines = new ArrayList<>(lines(graph, entries.subList(0, ENTRIES_AT_EACH_END)));
        lines.add("... " + omitted + " more ...");
        lines.addAll(lines(graph, entries.subList(ENTRIES_AT_EACH_END + omitted, entries.size())));
        return lines;
    }

    private static List<String> lines(EventGraph graph, List<Integer> entries) {
        return entries.stream()
                .flatMap(id -> Excerpt.shown(describe(graph, id)).lines())
                .toList();
    }

    private static String describe(EventGraph graph, int id) {
        var entry = (Event.Logged) graph.event(id);
        String time = graph.nanos(id) < 0 ? "at init" : Durations.rounded(graph.nanos(id));
        return "%8s  %s: %s".formatted(time, entry.node(), entry.line());
    }
}
