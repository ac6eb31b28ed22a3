package bench.explain.limits;

import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.trace.Place;
import java.util.ArrayList;
import java.util.List;

/** Finds the lines that decide when and where a message is sent. */
record SourceLines(EventGraph graph) {
    /** Returns the line that sent a message, its timer, the code that led to it, and the sender's setup code. */
    List<Place> behind(TracedMessage message) {
        List<Place> lines = new ArrayList<>(message.place().stream().toList());
        message.sender().ifPresent(task -> {
            lines.addAll(timerDeclaration(task));
            lines.addAll(backwards(task));
            task.setBy().map(this::backwards).ifPresent(lines::addAll);
        });
        graph.messages().stream()
                .filter(setup ->
                        Endpoints.isClient(setup.src()) && setup.operation().isEmpty())
                .filter(setup -> setup.dest().equals(message.src()))
                .flatMap(setup -> setup.deliveries().stream())
                .forEach(task -> lines.addAll(graph.trace().linesRun(task.number())));
        return lines;
    }

    /** Returns the lines that a task ran, the last one first. */
    List<Place> backwards(TracedTask task) {
        return graph.trace().linesRun(task.number()).reversed();
    }

    /**
     * Returns the first line of a delayed task and the line above it, one of which usually has the interval. A periodic
     * timer is declared in the constructor, which the trace does not see.
     */
    private List<Place> timerDeclaration(TracedTask task) {
        boolean isDelayed = task.setBy()
                .filter(setter -> graph.nanos(setter.start()) < graph.nanos(task.start()))
                .isPresent();
        if (!isDelayed || backwards(task).isEmpty()) {
            return List.of();
        }
        Place first = backwards(task).getLast();
        return List.of(first, new Place(first.file(), first.line() - 1));
    }
}
