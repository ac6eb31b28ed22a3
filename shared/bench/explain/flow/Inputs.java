package bench.explain.flow;

import bench.explain.flow.Memory.Cell;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sim.event.Event;
import sim.event.FieldRead;

/** What a task had acted on when it reached an event: messages, and the changes that made the state that it read. */
record Inputs(EventGraph graph, TracedTask task, int event) {
    private static final int MAX_CHANGES = 4;

    /** Returns the message that started the task, those that it awaited, and those that led to the changes. */
    List<TracedMessage> messages() {
        Stream<Integer> signals = graph.idsOf(Event.Signalled.class)
                .filter(id -> id < event && ((Event.Signalled) graph.event(id)).waiter() == task.number())
                .boxed();
        return Stream.concat(Stream.of(task.start()), Stream.concat(signals, changes().stream()))
                .flatMap(id -> graph.taskOf(id).flatMap(TracedTask::message).stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the most telling changes of the fields that the task read: one that added the value that the task declares
     * to a collection, and then the latest.
     */
    List<Integer> changes() {
        return currentChanges().stream()
                .sorted(Comparator.comparing(id -> !addsDeclaredValue((Event.Changed) graph.event(id))))
                .limit(MAX_CHANGES)
                .toList();
    }

    /** A field's value comes from its last change by another task, and a collection's from all that have added to it. */
    private List<Integer> currentChanges() {
        Set<String> read = graph.trace().fieldReads(task.number()).stream()
                .filter(each -> each.event() <= event)
                .map(FieldRead::field)
                .collect(Collectors.toSet());
        var explained = new HashSet<String>();
        var changes = new ArrayList<Integer>();
        for (int id = event - 1; id >= 0 && !endsKnownState(graph.event(id)); id--) {
            if (graph.event(id) instanceof Event.Changed change
                    && change.node().equals(task.node())
                    && !explained.contains(change.field())
                    && read.containsAll(new Cell(change.node(), change.field()).fields())) {
                changes.add(id);
                if (change.task() != task.number() && !isAddition(change)) {
                    explained.add(change.field());
                }
            }
        }
        return changes;
    }

    /** The changes before a crash, or before the trace stopped recording them, say nothing about the present state. */
    private boolean endsKnownState(Event earlier) {
        return earlier instanceof Event.Unseen
                || earlier instanceof Event.Began began && began.act().effect().crashes(task.node());
    }

    private static boolean isAddition(Event.Changed change) {
        return change.before() instanceof List<?> before
                && change.after() instanceof List<?> after
                && after.size() > before.size();
    }

    private boolean addsDeclaredValue(Event.Changed change) {
        return graph.event(event) instanceof Event.Declared declared
                && change.before() instanceof List<?> before
                && change.after() instanceof List<?> after
                && after.contains(declared.value().toString())
                && !before.contains(declared.value().toString());
    }
}
