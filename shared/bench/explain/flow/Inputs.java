package bench.explain.flow;

import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.slice.Slice;
import java.util.List;
import java.util.stream.Stream;
import sim.event.Event;

/** What a task had acted on when it reached an event: the changes of its node's state in the slice, and their messages. */
record Inputs(EventGraph graph, TracedTask task, int event) {
    private static final int MAX_CHANGES = 4;
    private static final int MAX_SLICE = 300;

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

    /** Returns the nearest changes. Whatever reads a collection depends on each addition that it still has. */
    List<Integer> changes() {
        return Slice.of(graph.stepAt(event).stream().toList(), MAX_SLICE).stream()
                .map(Slice.Reached::step)
                .flatMap(step -> Stream.concat(
                        Stream.of(step), step.hasData() ? step.parts().reversed().stream() : Stream.empty()))
                .filter(step ->
                        step.isChange() && step.touchesState() && step.node().equals(task.node()))
                .map(change -> change.event() + 1)
                .filter(id -> id < event && graph.event(id) instanceof Event.Changed)
                .distinct()
                .limit(MAX_CHANGES)
                .toList();
    }
}
