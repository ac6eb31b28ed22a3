package bench.report;

import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.history.Installation;
import bench.run.Outcome;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sim.event.Event;

/** Chooses the few log entries of a failed run that are quoted below its verdict. */
public final class LogExcerpt {
    private LogExcerpt() {}

    /** Returns up to {@code count} different entries, in order: those of processes from around the failure. */
    public static List<String> of(Outcome outcome, int count) {
        if (outcome.trace().isEmpty()) {
            return outcome.log().stream().distinct().limit(count).toList();
        }
        EventGraph graph = EventGraph.of(outcome.history(), outcome.trace().get());
        Optional<TracedOperation> failure = new FailedRun(outcome.gravest(), graph, Optional.empty())
                .evidence().stream().max(Comparator.comparing(TracedOperation::invoked));
        int moment = failure.flatMap(TracedOperation::reply)
                .map(TracedMessage::sent)
                .or(() -> failure.map(TracedOperation::invoked))
                .orElse(graph.size() - 1);
        // The judge reads stderr apart from stdout, so a line may be recorded just after the reply that it preceded.
        List<Integer> nearestFirst = graph.idsOf(Event.Logged.class)
                .filter(id -> failure.isEmpty() || graph.nanos(id) >= 0)
                .boxed()
                .sorted(Comparator.comparing(id -> Math.abs(graph.nanos(id) - graph.nanos(moment))))
                .toList();
        Set<String> entries = new HashSet<>();
        return nearestFirst.stream()
                .filter(id -> !Installation.isSaidBy(logged(graph, id).line()))
                .filter(id -> entries.add(entry(graph, id)))
                .limit(count)
                .sorted()
                .map(id -> entry(graph, id))
                .toList();
    }

    private static String entry(EventGraph graph, int id) {
        return logged(graph, id).node() + ": " + logged(graph, id).line();
    }

    private static Event.Logged logged(EventGraph graph, int id) {
        return (Event.Logged) graph.event(id);
    }
}
