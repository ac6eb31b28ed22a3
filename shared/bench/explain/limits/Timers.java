package bench.explain.limits;

import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedTask;
import bench.trace.Place;
import java.util.List;

/** Finds the source of timers. */
final class Timers {
    private Timers() {}

    /**
     * Returns the first line of a timer's task and the line above it, one of which usually has the interval. A periodic
     * timer is declared in the constructor, which the trace does not see.
     */
    static List<Place> declaration(EventGraph graph, TracedTask task) {
        List<Place> lines = graph.trace().linesRun(task.number());
        if (task.message().isPresent() || lines.isEmpty()) {
            return List.of();
        }
        Place first = lines.getFirst();
        return List.of(first, new Place(first.file(), first.line() - 1));
    }
}
