package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
import java.util.Optional;

/** Finds writes that were based on an out-of-date view of a cell. */
final class Races {
    private Races() {}

    static Facts staleRead(Memory memory, StoreRead read) {
        Write latest = read.latest().orElseThrow();
        return new Facts(memory.graph())
                .because(Cause.STALE_READ)
                .say(
                        "%s's read of %s returned %s when key `%s` held %s, which %s had written %s.",
                        read.request().src(),
                        read.cell().owner(),
                        Words.content(read.returned()),
                        Phrases.abbreviate(read.cell().name(), Words.WIDTH),
                        Words.content(latest.after()),
                        latest.node(),
                        new Words(memory.graph()).at(latest.time()))
                .blame(read.request().sent())
                .show(latest.event());
    }

    /** Explains why the write {@code later} did not take an {@code earlier} write to the same cell into account. */
    static Optional<Facts> behind(Memory memory, Write earlier, Write later) {
        EventGraph graph = memory.graph();
        Optional<TracedTask> task = graph.taskOf(later.event());
        Optional<Facts> fault = repeatedMessage(graph, later).or(() -> restart(memory, earlier, later));
        if (fault.isPresent()) {
            return fault;
        }
        if (task.isPresent() && task.equals(graph.taskOf(earlier.event()))) {
            return Optional.empty();
        }
        if (!later.cell().isInStore()) {
            return task.flatMap(writer -> awaitAround(graph, writer, earlier.time()))
                    .map(await -> new Facts(graph)
                            .because(Cause.INTERLEAVED)
                            .say(
                                    "That task had been waiting%s since before the value was stored.",
                                    lineOf(graph, await))
                            .show(await));
        }

        return basisOf(memory, later).flatMap(read -> {
            if (read.time() > earlier.time()) {
                return read.isStale() ? Optional.of(staleRead(memory, read)) : Optional.empty();
            }
            return Optional.of(new Facts(graph)
                    .because(Cause.INTERLEAVED)
                    .say(
                            "%s had last read the key before the first write, and got %s.",
                            task.isPresent() ? "That handler" : later.node(), Words.content(read.returned()))
                    .show(read.request().sent()));
        });
    }

    private static Optional<Facts> repeatedMessage(EventGraph graph, Write write) {
        return graph.taskOf(write.time())
                .flatMap(task -> task.message()
                        .filter(message -> message.deliveries().indexOf(task) > 0)
                        .map(message -> new Facts(graph)
                                .say(
                                        "That was a second copy of an older %s, which the network had duplicated.",
                                        Words.type(message))
                                .show(message.sent())));
    }

    /** Both writes came from one node, which forgot the first one in a crash. */
    private static Optional<Facts> restart(Memory memory, Write earlier, Write later) {
        EventGraph graph = memory.graph();
        Optional<TracedMessage> first = graph.taskOf(earlier.time()).flatMap(TracedTask::message);
        return graph.taskOf(later.time())
                .flatMap(TracedTask::message)
                .filter(second -> first.isPresent() && first.get().src().equals(second.src()))
                .flatMap(second -> memory.crash(second.src(), first.get().sent(), second.sent())
                        .map(crash -> new Facts(graph)
                                .because(Cause.LOST_IN_RESTART)
                                .say("%s had crashed and restarted in between.", second.src())
                                .show(crash)
                                .show(second.sent())));
    }

    /**
     * Returns the last read of a key by the task that then wrote it. A process shows no tasks, so there it is the
     * node's last read, unless the node wrote the key in between. A cas has no such basis: the store checks it.
     */
    private static Optional<StoreRead> basisOf(Memory memory, Write write) {
        TracedMessage request = memory.graph().messageOf(write.event()).orElseThrow();
        Optional<TracedTask> task = request.sender();
        return memory.reads().reversed().stream()
                .filter(read -> request.type().equals("write") && read.time() < write.event())
                .filter(read ->
                        read.cell().equals(write.cell()) && read.request().src().equals(write.node()))
                .filter(read -> read.request().sender().equals(task))
                .findFirst()
                .filter(read -> task.isPresent()
                        || memory.writesTo(write.cell()).stream()
                                .filter(other -> other.node().equals(write.node()))
                                .noneMatch(other -> other.event() < write.event() && read.time() < other.time()));
    }

    /** Finds a field that a task of the slice read, and that another task changed while the first one was waiting. */
    static Optional<Facts> duringAwait(Memory memory, BackwardSlice slice) {
        EventGraph graph = memory.graph();
        Words words = new Words(graph);
        for (Write write : slice.inputs()) {
            for (TracedTask task : slice.tasks()) {
                Optional<Integer> await = awaitAround(graph, task, write.time());
                if (await.isPresent()
                        && write.cell().owner().equals(task.node())
                        && !slice.made(write)
                        && !wakes(graph, write, task)) {
                    Facts facts = new Facts(graph)
                            .because(Cause.INTERLEAVED)
                            .say(
                                    "%s's handler for %s waited%s. Meanwhile another task %s %s.",
                                    task.node(),
                                    task.message().map(Words::request).orElse("a timer"),
                                    lineOf(graph, await.get()),
                                    Words.change(write),
                                    words.during(write.event()))
                            .blame(write.event())
                            .show(await.get())
                            .cite(slice.end());
                    return Optional.of(facts);
                }
            }
        }
        return Optional.empty();
    }

    /** A task that hands a result or a lock to a waiting task does not race with it. */
    private static boolean wakes(EventGraph graph, Write write, TracedTask waiter) {
        return graph.taskOf(write.event()).stream()
                .flatMap(writer -> writer.events().stream())
                .anyMatch(
                        id -> graph.event(id) instanceof Event.Signalled signal && signal.waiter() == waiter.number());
    }

    /** Returns the await in which a task was suspended at the given event. */
    static Optional<Integer> awaitAround(EventGraph graph, TracedTask task, int time) {
        if (task.events().getLast() < time) {
            return Optional.empty();
        }
        return task.events().reversed().stream()
                .filter(event -> event <= time)
                .findFirst()
                .filter(event -> graph.event(event) instanceof Event.Awaits);
    }

    static String lineOf(EventGraph graph, int event) {
        return graph.placeOf(event).map(place -> " at " + graph.phrase(place)).orElse("");
    }
}
