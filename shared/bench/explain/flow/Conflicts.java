package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.flow.ForwardSlice.Holding;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Explains why two operations did not take each other into account. */
final class Conflicts {
    private final Memory memory;
    private final EventGraph graph;
    private final Words words;

    Conflicts(Memory memory) {
        this.memory = memory;
        this.graph = memory.graph();
        this.words = new Words(graph);
    }

    /** Compares the backward slices of two replies that gave out the same id or offset. */
    Facts collision(Witness.Collision witness) {
        List<BackwardSlice> slices = Stream.of(witness.first(), witness.second())
                .map(reply -> new BackwardSlice(memory, reply))
                .sorted(Comparator.comparing(BackwardSlice::start))
                .toList();
        BackwardSlice first = slices.getFirst();
        BackwardSlice second = slices.getLast();
        Facts facts = sameRead(first, second)
                .or(() -> restart(witness.what(), first, second))
                .or(() -> Races.duringAwait(memory, second))
                .or(() -> Races.duringAwait(memory, first))
                .or(() -> separateNodes(witness.what(), first, second))
                .or(() -> sameNode(witness.what(), first, second))
                .orElseGet(() -> Computation.of(memory, "", List.of(first.reply(), second.reply())));
        Computation.citeInputs(second, facts);
        Computation.citeInputs(first, facts);
        return facts;
    }

    /** Both operations ended up with the same value from the same key of a store. */
    private Optional<Facts> sameRead(BackwardSlice first, BackwardSlice second) {
        for (StoreRead one : first.lastStoreReads()) {
            for (StoreRead other : second.lastStoreReads()) {
                if (!one.equals(other)
                        && one.cell().equals(other.cell())
                        && one.returned().equals(other.returned())) {
                    Optional<Facts> facts = Stream.of(other, one)
                            .filter(StoreRead::isStale)
                            .findFirst()
                            .map(stale -> Races.staleRead(memory, stale))
                            .or(() -> bothWrote(one, first, other, second));
                    if (facts.isPresent()) {
                        return facts;
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Facts> bothWrote(StoreRead one, BackwardSlice first, StoreRead other, BackwardSlice second) {
        Optional<TracedMessage> firstUpdate = update(one, first);
        Optional<TracedMessage> secondUpdate = update(other, second);
        if (firstUpdate.isEmpty() || secondUpdate.isEmpty() || firstUpdate.equals(secondUpdate)) {
            return Optional.empty();
        }
        Facts facts = new Facts(graph)
                .say(
                        "For both %s and %s, the read of %s returned %s.",
                        Words.requestOf(first.reply()),
                        Words.requestOf(second.reply()),
                        one.cell(),
                        Words.content(one.returned()));
        if (!failedUpdate(secondUpdate.get(), second, facts) && !failedUpdate(firstUpdate.get(), first, facts)) {
            facts.say(
                    "Then one set it to %s and the other to %s, and the store accepted both.",
                    Words.content(Memory.valueOf(firstUpdate.get())),
                    Words.content(Memory.valueOf(secondUpdate.get())));
            if (Math.max(one.time(), other.time()) < firstEffect(firstUpdate.get(), secondUpdate.get())) {
                facts.because(Cause.INTERLEAVED);
            }
        }
        return Optional.of(facts.blame(secondUpdate.get().sent())
                .show(other.request().sent())
                .show(firstUpdate.get().sent())
                .show(one.request().sent()));
    }

    private static int firstEffect(TracedMessage one, TracedMessage other) {
        return Math.min(
                one.deliveries().getFirst().start(),
                other.deliveries().getFirst().start());
    }

    /** Reports an update that a node did not see succeed, and returns whether it was one. */
    private static boolean failedUpdate(TracedMessage update, BackwardSlice slice, Facts facts) {
        Optional<TracedMessage> answer = slice.answer(update);
        if (answer.isPresent() && !answer.get().isError()) {
            return false;
        }
        String fate = answer.map(error -> "failed with " + Words.reply(error)).orElse("got no reply");
        facts.because(Cause.WRONG_OUTCOME)
                .say(
                        "%s's %s then %s, yet %s replied %s.",
                        update.src(), Words.type(update), fate, slice.node(), Words.reply(slice.reply()))
                .blame(update.sent());
        return true;
    }

    /** Returns the slice's last attempt to write a key after it read that key. */
    private static Optional<TracedMessage> update(StoreRead read, BackwardSlice slice) {
        return slice.calls().reversed().stream()
                .filter(call -> call.sent() > read.time() && Memory.keyOf(call).equals(read.cell()))
                .filter(call -> !Memory.valueOf(call).isMissingNode())
                .findFirst();
    }

    private Optional<Facts> restart(String what, BackwardSlice first, BackwardSlice second) {
        String node = second.author();
        if (!first.author().equals(node)) {
            return Optional.empty();
        }
        return memory.crash(node, first.startAt(node), second.startAt(node)).map(crash -> {
            Facts facts = new Facts(graph)
                    .because(Cause.LOST_IN_RESTART)
                    .say(
                            "%s gave out %s, crashed %s, and gave it out again after the restart.",
                            node, what, words.at(crash))
                    .show(crash);
            Stream.of(second, first)
                    .forEach(slice -> slice.inputs().stream()
                            .filter(slice::made)
                            .limit(1)
                            .forEach(write -> facts.blame(write.event())));
            return facts;
        });
    }

    /** One node gave out the value twice, so what matters is how its inputs changed in between. */
    private Optional<Facts> sameNode(String what, BackwardSlice first, BackwardSlice second) {
        if (!first.author().equals(second.author())) {
            return Optional.empty();
        }
        Facts facts = new Facts(graph)
                .say(
                        "%s gave out %s %s and again %s.",
                        first.author(),
                        what,
                        words.at(Math.min(first.end(), second.end())),
                        words.at(Math.max(first.end(), second.end())))
                .blame(second.end());
        second.inputs().stream()
                .filter(write -> write.time() > first.start() && !second.made(write))
                .findFirst()
                .ifPresent(write -> facts.say(
                                "Before the second time, %s had %s %s.",
                                write.node(), Words.change(write), words.during(write.event()))
                        .blame(write.event()));
        return Optional.of(facts);
    }

    private Optional<Facts> separateNodes(String what, BackwardSlice first, BackwardSlice second) {
        boolean askedNobody = Stream.of(first, second)
                .allMatch(slice ->
                        slice.calls().stream().noneMatch(call -> call.src().equals(slice.author())));
        if (first.author().equals(second.author()) || !askedNobody) {
            return Optional.empty();
        }
        Facts facts = new Facts(graph)
                .because(Cause.UNCOORDINATED)
                .say(
                        "%s each chose %s locally.",
                        Words.some(Stream.of(first.author(), second.author()).sorted()), what)
                .blame(first.end());
        List<String> states = Stream.of(first, second)
                .flatMap(slice -> Computation.state(memory, slice).stream())
                .sorted()
                .toList();
        Stream.of(first, second).flatMap(slice -> slice.calls().stream()).forEach(call -> facts.show(call.sent()));
        return Optional.of(states.isEmpty() ? facts : facts.say("%s.", String.join("; ", states)));
    }

    /** Finds two writes of one operation with a write of the other between them, or two cells with opposite orders. */
    Optional<Facts> unordered(Witness.Unordered witness) {
        List<Application> first = applications(witness.first());
        List<Application> second = applications(witness.second());
        return interleaved(first, second).or(() -> interleaved(second, first)).or(() -> oppositeOrders(first, second));
    }

    /** The first time that a value entered a cell. */
    private record Application(Value value, TracedMessage request, Write write) {}

    private List<Application> applications(List<Witness.Written> values) {
        List<Application> applications = new ArrayList<>();
        for (Witness.Written written : values) {
            Set<Cell> cells = new HashSet<>();
            for (Holding holding : new ForwardSlice(memory, written.value(), written.request()).holdings()) {
                if (cells.add(holding.cell())) {
                    applications.add(new Application(written.value(), written.request(), holding.gain()));
                }
            }
        }
        applications.sort(
                Comparator.comparing(application -> application.write().time()));
        return applications;
    }

    private Optional<Facts> interleaved(List<Application> outer, List<Application> inner) {
        for (Application between : inner) {
            for (Application before : outer) {
                Optional<TracedTask> task = graph.taskOf(before.write().event());
                Optional<Integer> await = task.flatMap(
                        each -> Races.awaitAround(graph, each, between.write().time()));
                if (await.isPresent()
                        && before.write().cell().equals(between.write().cell())
                        && before.write().time() < between.write().time()) {
                    return Optional.of(new Facts(graph)
                            .because(Cause.INTERLEAVED)
                            .say(
                                    "%s stored %s in %s for %s and then waited%s.",
                                    before.write().node(),
                                    before.value(),
                                    before.write().cell(),
                                    Words.request(before.request()),
                                    Races.lineOf(graph, await.get()))
                            .say(
                                    "Before that task finished, %s stored %s there.",
                                    Words.request(between.request()), between.value())
                            .show(await.get())
                            .show(before.write().event())
                            .blame(between.write().event()));
                }
            }
        }
        return Optional.empty();
    }

    /** Two values that entered the same cell, in that order. */
    private record Pair(Application earlier, Application later) {
        @Override
        public String toString() {
            Cell cell = earlier.write().cell();
            return cell.owner() + " stored " + earlier.value() + " before " + later.value() + " in `"
                    + Phrases.abbreviate(cell.name(), Words.WIDTH) + "`";
        }
    }

    private Optional<Facts> oppositeOrders(List<Application> first, List<Application> second) {
        return pair(first, second)
                .flatMap(one -> pair(second, first)
                        .map(other -> new Facts(graph)
                                .because(Cause.UNCOORDINATED)
                                .say("%s, but %s.", one, other)
                                .blame(one.later().write().event())
                                .blame(other.later().write().event())
                                .show(one.earlier().write().event())
                                .show(other.earlier().write().event())));
    }

    private static Optional<Pair> pair(List<Application> earlier, List<Application> later) {
        return earlier.stream()
                .flatMap(one -> later.stream().map(other -> new Pair(one, other)))
                .filter(pair -> pair.earlier()
                        .write()
                        .cell()
                        .equals(pair.later().write().cell()))
                .filter(pair ->
                        pair.earlier().write().time() < pair.later().write().time())
                .findFirst();
    }
}
