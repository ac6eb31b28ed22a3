package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.finding.Facts;
import bench.explain.flow.Memory.Cell;
import bench.explain.flow.Memory.Write;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sim.event.Event;
import sim.event.FieldRead;
import sim.event.Place;

/**
 * A task used a cell and then awaited, and another task changed the cell in the meantime.
 *
 * @param access how the task had used the cell
 * @param intruder the other task's write
 */
record AwaitRace(Memory memory, TracedTask task, Access access, int await, Write intruder) {
    /** @param event the event to show for it; a read of a field has none */
    private record Access(String words, Optional<Place> place, Optional<Integer> event) {}

    /** Returns the race between a task and a write, if there is one. */
    static Optional<AwaitRace> find(Memory memory, TracedTask task, Write write) {
        EventGraph graph = memory.graph();
        boolean isShared = write.cell().isInStore() || write.node().equals(task.node());
        if (!isShared || isMadeBy(graph, task, write) || wakes(graph, write, task)) {
            return Optional.empty();
        }
        return task.events().reversed().stream()
                .filter(event ->
                        event <= write.time() && write.time() < task.events().getLast())
                .findFirst()
                .filter(event -> graph.event(event) instanceof Event.Awaits)
                .flatMap(await -> ownWrite(memory, task, write)
                        .or(() -> storeRead(memory, task, write))
                        .or(() -> fieldRead(graph, task, write.cell(), await))
                        .map(access -> new AwaitRace(memory, task, access, await, write)));
    }

    /** Returns the race in which a task undid a write that had happened while it was waiting, if there is one. */
    static Optional<AwaitRace> behind(Memory memory, Write undone, Write removal) {
        return memory.graph().taskOf(removal.event()).flatMap(task -> find(memory, task, undone));
    }

    /** A task that hands its result to a waiting one does not race with it. */
    private static boolean wakes(EventGraph graph, Write write, TracedTask task) {
        return graph.taskOf(write.event()).stream()
                .flatMap(writer -> writer.events().stream())
                .anyMatch(id -> graph.event(id) instanceof Event.Signalled signal && signal.waiter() == task.number());
    }

    private static boolean isMadeBy(EventGraph graph, TracedTask task, Write write) {
        return graph.taskOf(write.event()).equals(Optional.of(task));
    }

    private static Optional<Access> ownWrite(Memory memory, TracedTask task, Write intruder) {
        return memory.writesTo(intruder.cell()).reversed().stream()
                .filter(write -> write.time() < intruder.time() && isMadeBy(memory.graph(), task, write))
                .findFirst()
                .map(write ->
                        access(memory, "set " + write.cell() + " to " + Memory.content(write.after()), write.event()));
    }

    private static Optional<Access> storeRead(Memory memory, TracedTask task, Write intruder) {
        return memory.reads().reversed().stream()
                .filter(read -> read.cell().equals(intruder.cell()) && read.time() < intruder.time())
                .filter(read -> task.caused(read.request()))
                .findFirst()
                .map(read -> access(
                        memory,
                        "read " + Memory.content(read.returned()) + " from " + read.cell(),
                        read.request().sent()));
    }

    private static Access access(Memory memory, String words, int event) {
        return new Access(words, memory.graph().placeOf(event), Optional.of(event));
    }

    /** A read in a helper method is cited at the call that is nearest above the await. */
    private static Optional<Access> fieldRead(EventGraph graph, TracedTask task, Cell cell, int await) {
        int awaitLine = graph.placeOf(await).map(Place::line).orElse(0);
        Comparator<Place> nearestAbove =
                Comparator.comparing(place -> awaitLine - place.line(), Integer::compareUnsigned);
        return graph.trace().fieldReads(task.number()).reversed().stream()
                .filter(read -> read.event() <= await
                        && read.field().equals(cell.fields().getLast()))
                .findFirst()
                .map((FieldRead read) -> new Access(
                        "read " + Words.quote(read.field()),
                        read.frames().stream().min(nearestAbove),
                        Optional.empty()));
    }

    private static boolean isBlind(TracedMessage update) {
        return update.type().equals("write");
    }

    /** Reports the race up to the task's next write to the same cell, or else up to the next message that it sent. */
    void report(Facts facts) {
        EventGraph graph = memory.graph();
        Optional<Write> overwrite = memory.writesTo(intruder.cell()).stream()
                .filter(write -> write.time() > intruder.time() && isMadeBy(graph, task, write))
                .findFirst();
        Optional<Integer> send = task.events().stream()
                .filter(event -> event > intruder.time() && graph.event(event) instanceof Event.Sent)
                .findFirst();
        String waited = access.place().equals(graph.placeOf(await)) ? "" : " and waited" + graph.where(await);
        facts.say(Words.name(task) + " " + access.words()
                + access.place().map(graph::where).orElse("") + waited);
        facts.say("Meanwhile " + memory.describe(intruder) + graph.where(intruder.event()));
        if (overwrite.isPresent()) {
            int event = overwrite.get().event();
            facts.say(
                    "Then the first task went on and changed it" + Memory.fromTo(overwrite.get()) + graph.where(event));
            facts.show(event);
        } else if (send.isPresent()) {
            String text = graph.messageOf(send.get()).orElseThrow().text();
            facts.say("Then the first task went on and sent " + Words.quote(text) + graph.where(send.get()));
        }
        if (!intruder.cell().isInStore()) {
            facts.because(Cause.INTERLEAVED);
        } else if (overwrite
                .flatMap(write -> graph.messageOf(write.event()))
                .filter(AwaitRace::isBlind)
                .isPresent()) {
            facts.because(Cause.INTERLEAVED_IN_STORE);
        }
        facts.show(intruder.event());
        facts.cite(access.place().map(List::of).orElse(List.of()));
        access.event().ifPresent(facts::show);
        facts.show(await);
    }
}
