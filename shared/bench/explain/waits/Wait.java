package bench.explain.waits;

import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sim.event.Event;

/**
 * One await of a task.
 *
 * @param start the event at which the task began to wait
 * @param end the event at which it resumed, or the deadline if that came first
 * @param call the request whose reply it waits for, unless it sleeps or waits for a promise
 * @param wokenBy the task that ended the wait, even after the deadline
 */
record Wait(int start, int end, Optional<Call> call, Optional<TracedTask> wokenBy) {
    /** Returns the awaits that a task began before {@code deadline}, in order. */
    static List<Wait> of(EventGraph graph, TracedTask task, int deadline) {
        List<Integer> steps = task.events().stream()
                .filter(id -> !(graph.event(id) instanceof Event.Changed))
                .toList();
        List<Wait> waits = new ArrayList<>();
        for (int i = 1; i < steps.size() && steps.get(i) < deadline; i++) {
            if (graph.event(steps.get(i)) instanceof Event.Awaits) {
                int resumed = i + 1 < steps.size() ? steps.get(i + 1) : graph.size();
                int end = Math.min(resumed, deadline);
                Optional<Call> call = graph.messageOf(steps.get(i - 1))
                        .filter(message -> message.sender().equals(Optional.of(task)))
                        .filter(TracedMessage::expectsReply)
                        .map(request -> new Call(request, end));
                waits.add(new Wait(steps.get(i), end, call, waker(graph, task, steps.get(i), resumed)));
            }
        }
        return waits;
    }

    /** Returns the await that a task is in at {@code deadline}. */
    static Optional<Wait> open(EventGraph graph, TracedTask task, int deadline) {
        return of(graph, task, deadline).stream()
                .filter(wait -> wait.end() == deadline)
                .findFirst();
    }

    private static Optional<TracedTask> waker(EventGraph graph, TracedTask task, int start, int resumed) {
        for (int id = resumed - 1; id > start; id--) {
            if (graph.event(id) instanceof Event.Signalled signal && signal.waiter() == task.number()) {
                return graph.taskOf(id);
            }
        }
        return Optional.empty();
    }
}
