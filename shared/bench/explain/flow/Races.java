package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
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
        if (task.isPresent() && task.equals(graph.taskOf(earlier.event()))) {
            return Optional.empty();
        }
        if (!later.cell().isInStore()) {
            return task.flatMap(writer -> awaitAround(graph, writer, earlier.time()))
                    .map(await -> new Facts(graph)
                            .because(Cause.INTERLEAVED)
                            .say(
                                    "The second task had started first, and was waiting%s when the value was stored.",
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
                            "%s had read the key before the first of these writes, and got %s.",
                            later.node(), Words.content(read.returned()))
                    .show(read.request().sent()));
        });
    }

    /** Returns the last read of a key by the task that then wrote it, or by the same node if tasks are unknown. */
    static Optional<StoreRead> basisOf(Memory memory, Write write) {
        Optional<TracedTask> task = memory.graph().taskOf(write.event());
        return memory.reads().reversed().stream()
                .filter(read -> read.time() < write.event() && read.cell().equals(write.cell()))
                .filter(read -> read.request().src().equals(write.node())
                        && read.request().sender().equals(task))
                .findFirst();
    }

    /** Finds a field that a task of the slice read, and that another task changed while the first one was waiting. */
    static Optional<Facts> duringAwait(Memory memory, BackwardSlice slice) {
        EventGraph graph = memory.graph();
        Words words = new Words(graph);
        for (Write write : slice.inputs()) {
            for (TracedTask task : slice.tasks()) {
                Optional<Integer> await = awaitAround(graph, task, write.time());
                if (await.isPresent() && write.cell().owner().equals(task.node()) && !slice.made(write)) {
                    Facts facts = new Facts(graph)
                            .because(Cause.INTERLEAVED)
                            .say(
                                    "While %s's handler for %s was waiting%s, another task changed %s from %s to %s"
                                            + " %s.",
                                    task.node(),
                                    task.message().map(Words::request).orElse("a timer"),
                                    lineOf(graph, await.get()),
                                    write.cell(),
                                    Words.content(write.before()),
                                    Words.content(write.after()),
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
        return graph.placeOf(event).map(place -> " at line " + place.line()).orElse("");
    }
}
