package bench.explain.waits;

import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
import bench.trace.Place;
import bench.world.faults.Effect;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Questions about what a task did and what it depended on. */
record Tasks(EventGraph graph) {
    /** Returns the event in which a task ended with an exception. */
    Optional<Integer> exception(TracedTask task) {
        return task.events().stream()
                .filter(id -> graph.event(id) instanceof Event.Threw)
                .findFirst();
    }

    /** Returns the lines that a task ran, the last one first. */
    List<Place> linesBackwards(TracedTask task) {
        return graph.trace().linesRun(task.number()).reversed();
    }

    /** Returns the last request that a task awaited before {@code deadline}, itself or through a task it started. */
    Optional<Call> lastCall(TracedTask task, int deadline) {
        List<Wait> waits = Wait.of(graph, task, deadline);
        if (waits.isEmpty()) {
            return Optional.empty();
        }
        Wait last = waits.getLast();
        return last.call()
                .or(() -> last.wokenBy()
                        .filter(waker -> waker.setBy().equals(Optional.of(task)))
                        .flatMap(child -> lastCall(child, deadline)));
    }

    /** Returns the last change by another task to each field that a task read before an event, the latest first. */
    List<Integer> inputs(TracedTask task, int before) {
        Set<String> unresolved = new HashSet<>(graph.trace().fieldsSeen().getOrDefault(task.number(), Set.of()));
        List<Integer> changes = new ArrayList<>();
        for (int id = before - 1; id >= 0 && !unresolved.isEmpty() && !isCrash(id, task.node()); id--) {
            if (graph.event(id) instanceof Event.Changed change
                    && change.node().equals(task.node())
                    && change.task() != task.number()
                    && unresolved.contains(fieldName(change))) {
                unresolved.remove(fieldName(change));
                changes.add(id);
            }
        }
        return changes;
    }

    /** Returns {@code b} for the path {@code a[key].b[other]}. */
    private static String fieldName(Event.Changed change) {
        String path = change.field().replaceAll("\\[.*?]+(?=\\.|\\[|$)", "");
        return path.substring(path.lastIndexOf('.') + 1);
    }

    /** Returns the crash that ended a task before {@code deadline}. */
    Optional<Integer> crash(TracedTask task, int deadline) {
        int last = task.hasEnded() ? Math.min(deadline, task.events().getLast()) : deadline;
        return IntStream.range(task.start(), last)
                .filter(id -> isCrash(id, task.node()))
                .boxed()
                .findFirst();
    }

    private boolean isCrash(int id, String node) {
        return graph.event(id) instanceof Event.Began began
                && began.act().effect().equals(new Effect.Crash(node));
    }

    /** Returns a task that {@code parent} started and that is still waiting at {@code deadline}. */
    Optional<TracedTask> waitingChild(TracedTask parent, int deadline) {
        return graph.tasks().stream()
                .filter(task -> task.setBy().equals(Optional.of(parent)))
                .filter(task -> Wait.of(graph, task, deadline).stream().anyMatch(wait -> wait.end() == deadline))
                .findFirst();
    }

    /** Returns the last task that got past the line of a wait before, and then threw or is waiting somewhere else. */
    Optional<TracedTask> predecessor(TracedTask waiter, Wait wait) {
        Optional<Place> place = graph.placeOf(wait.start());
        return graph.tasks().reversed().stream()
                .filter(task -> task.node().equals(waiter.node()) && task != waiter && task.start() < wait.start())
                .filter(task -> place.filter(linesBackwards(task)::contains).isPresent())
                .filter(task -> exception(task).isPresent() || waitsElsewhere(task, wait))
                .findFirst()
                .filter(task -> IntStream.range(task.start(), wait.start()).noneMatch(id -> isCrash(id, task.node())));
    }

    private boolean waitsElsewhere(TracedTask task, Wait wait) {
        return Wait.of(graph, task, wait.end()).stream()
                .filter(other -> other.end() == wait.end())
                .anyMatch(other -> !graph.placeOf(other.start()).equals(graph.placeOf(wait.start())));
    }
}
