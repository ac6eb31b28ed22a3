package bench.explain.waits;

import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
import bench.world.faults.Effect;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Questions about what a task did before an event, and what it depended on. */
record Tasks(EventGraph graph) {
    Optional<Integer> exception(TracedTask task, int before) {
        return task.events().stream()
                .filter(id -> id < before && graph.event(id) instanceof Event.Threw)
                .findFirst();
    }

    /** Returns the run's exceptions, without any {@code RpcError}, with which a handler rejects a request. */
    Stream<Integer> unintendedExceptions() {
        return graph.idsOf(Event.Threw.class)
                .filter(id -> ((Event.Threw) graph.event(id)).errorCode().isEmpty())
                .boxed();
    }

    Optional<Integer> crash(TracedTask task, int before) {
        return IntStream.range(task.start(), before)
                .filter(id -> graph.event(id) instanceof Event.Began began
                        && began.act().effect().equals(new Effect.Crash(task.node())))
                .boxed()
                .findFirst();
    }

    /** Returns the last request of a task or of its children, if it failed. For a process, any request counts. */
    Optional<Call> failedCall(TracedTask task, int before) {
        return graph.messages().reversed().stream()
                .filter(message -> message.src().equals(task.node()) && message.expectsReply())
                .filter(message -> message.sent() > task.start() && message.sent() < before)
                .filter(message -> message.sender()
                        .map(sender -> sender == task || sender.setBy().equals(Optional.of(task)))
                        .orElseGet(() -> new Call(message, graph.size()).failed()))
                .findFirst()
                .map(request -> new Call(request, before))
                .filter(Call::failed);
    }

    /** Returns the changes that other tasks made to the fields that a task read, the latest first. */
    IntStream inputs(TracedTask task, int before) {
        Set<String> fields = graph.trace().fieldsSeen().getOrDefault(task.number(), Set.of());
        return IntStream.iterate(before - 1, id -> id >= 0, id -> id - 1)
                .filter(id -> graph.event(id) instanceof Event.Changed change
                        && change.node().equals(task.node())
                        && change.task() != task.number()
                        && Stream.of(change.field().split("\\W+")).anyMatch(fields::contains));
    }

    /** Returns a failed or stuck task that may hold up a wait: a child, or one that ran the same line earlier. */
    Optional<TracedTask> blocker(TracedTask waiter, Wait wait) {
        var line = graph.placeOf(wait.start()).orElse(null);
        return graph.tasks().reversed().stream()
                .filter(task -> task.node().equals(waiter.node()))
                .filter(task -> task.start() < waiter.start()
                        ? graph.trace().linesRun(task.number()).stream().anyMatch(place -> place.equals(line))
                        : task.setBy().equals(Optional.of(waiter)))
                .filter(task -> exception(task, wait.end()).isPresent()
                        || Wait.of(graph, task, wait.end()).stream().anyMatch(other -> other.end() == wait.end()))
                .findFirst()
                .filter(task -> crash(task, wait.end()).isEmpty());
    }
}
