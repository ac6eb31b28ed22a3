package bench.explain.flow;

import bench.checker.Evidence;
import bench.explain.finding.Advice;
import bench.explain.finding.Cause;
import bench.explain.finding.Facts;
import bench.explain.flow.ForwardSlice.Holding;
import bench.explain.flow.Memory.Cell;
import bench.explain.flow.Memory.StoreRead;
import bench.explain.flow.Memory.Write;
import bench.explain.graph.Endpoints;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import bench.explain.why.Why;
import bench.explain.why.WhyNot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Finds where the forward slice of a value and the backward slice of a reply fail to meet. It starts next to the reply
 * and works towards the writer: the cells that were read, other cells, the node's inbox, and then the network.
 */
record MissingValue(
        Memory memory, Value value, ForwardSlice trail, BackwardSlice read, Evidence evidence, Facts facts) {
    void explain(Optional<Value> instead) {
        String reader = read.author();
        Optional<Holding> holding = nearestHolding();
        Optional<Holding> late = trail.holdings(read::reads).stream().findFirst();
        List<TracedTask> arrivals = trail.arrivalsAt(reader);
        List<TracedMessage> toStores = trail.carriers().stream()
                .filter(message -> Endpoints.isService(message.dest()) && message.sent() < read.end())
                .toList();
        if (!toStores.isEmpty() && trail.holdings(Cell::isInStore).isEmpty()) {
            rejected(toStores.getLast());
        } else if (holding.isPresent()) {
            held(holding.get());
        } else if (late.isPresent()) {
            Write gain = late.get().gain();
            read.storeReads().stream()
                    .filter(each -> each.cell().equals(gain.cell()))
                    .forEach(each -> whyNot().ifPresent(whyNot -> whyNot.awaited(each.request())));
            arrivals.stream().findFirst().flatMap(TracedTask::message).ifPresent(first -> facts.show(first.sent()));
            facts.show(gain.event()).show(read.end()).show(value.request().sent());
        } else if (!arrivals.isEmpty()) {
            arrived(arrivals, instead);
        } else {
            new Transport(memory, value, trail, reader, read.end(), facts).explain(read.reply());
        }
    }

    /** Returns the last holding in the kind of cell that is closest to the reply, preferably one that lasted. */
    private Optional<Holding> nearestHolding() {
        boolean readsStore = !read.storeReads().isEmpty();
        List<Predicate<Cell>> nearestFirst = List.of(
                cell -> cell.isInStore() && read.reads(cell),
                cell -> cell.isInStore() && readsStore,
                read::reads,
                Cell::isInStore,
                cell -> cell.owner().equals(read.author()));
        return nearestFirst.stream()
                .flatMap(kind -> trail.holdings(kind).stream()
                        .filter(holding -> holding.gain().time() < read.timeOfRead(holding.cell()))
                        .max(Comparator.comparing(Holding::end))
                        .stream())
                .findFirst();
    }

    private Optional<WhyNot> whyNot() {
        return value.whyNot(memory.graph(), facts);
    }

    private Why why() {
        return new Why(memory.graph(), facts);
    }

    private void rejected(TracedMessage attempt) {
        facts.say(attempt.src() + " sent " + value + " to " + Memory.keyOf(attempt)
                        + memory.graph().where(attempt.sent()) + ", but the store never held it")
                .show(attempt.sent());
        if (value.request().replies().stream().anyMatch(reply -> !reply.isError())) {
            facts.say(Words.name(value.request()) + " was acknowledged anyway")
                    .because(Cause.WRONG_OUTCOME)
                    .advise(Advice.ACKNOWLEDGE_LATER);
        }
    }

    private void held(Holding holding) {
        Cell cell = holding.cell();
        if (!cell.isInStore() && memory.graph().placeOf(holding.gain().event()).isEmpty()) {
            return; // The field belongs to given code, such as Raft's log.
        }
        String stored = holding.gain().node() + " stored " + value + " in " + cell;
        Optional<StoreRead> stale = read.latestStoreReads().stream()
                .filter(each -> each.isStale() && each.time() > holding.gain().time())
                .filter(each -> each.cell().equals(cell)
                        ? value.countIn(cell, each.returned()) == 0
                        : read.reads(each.cell()) && !read.reads(cell))
                .findFirst();
        if (holding.end() < read.timeOfRead(cell) && holding.crash().isPresent()) {
            facts.say(stored + " and lost it when it crashed " + memory.graph().when(holding.end()));
            facts.because(Cause.LOST_IN_RESTART).show(holding.gain().event()).show(holding.end());
            adviseToSave(cell.owner(), holding.end());
        } else if (holding.end() < read.timeOfRead(cell)) {
            overwritten(stored, holding.gain(), holding.removal().orElseThrow());
        } else if (stale.isPresent()) {
            new StaleReads(memory, facts).report(stale.get());
        } else {
            facts.observe(stored + ", but " + Words.reply(read.reply()));
            if (!read.reads(cell) && read.isComplete()) {
                notRead(holding.gain());
            }
            if (!facts.hasDetails() && Value.payload(read.reply()).valueStream().anyMatch(JsonNode::isContainer)) {
                whyNot().ifPresent(whyNot -> whyNot.returned(read.tasks()));
            }
            if (!facts.hasDetails()) {
                whyNot().ifPresent(whyNot -> whyNot.read(read.reply(), evidence));
            }
            facts.show(read.end());
        }
        facts.show(holding.gain().event());
    }

    private void adviseToSave(String node, int crash) {
        boolean isSaved = memory.mayHaveSaved(node, value.request().sent(), crash);
        facts.adviseIf(!isSaved && trail.carriers().isEmpty(), Advice.SAVE_FIRST);
    }

    /** Whether the key did not exist at that read, and no later request of that node for the key has succeeded. */
    private boolean isLastSeenMissing(TracedMessage request) {
        return memory.graph().messages().stream()
                .filter(other -> other.sent() >= request.sent() && other.sent() < read.end())
                .filter(other ->
                        other.src().equals(request.src()) && other.dest().equals(request.dest()))
                .filter(other -> other.body().path("key").equals(request.body().path("key")))
                .flatMap(other -> other.replies().stream())
                .allMatch(TracedMessage::isError);
    }

    private void notRead(Write gain) {
        Cell cell = gain.cell();
        Optional<StoreRead> refresh = read.latestStoreReads().stream()
                .filter(each -> each.cell().equals(cell))
                .findFirst();
        if (refresh.isPresent()) {
            TracedMessage request = refresh.get().request();
            facts.say(request.src() + " had last read that key "
                    + memory.graph().when(refresh.get().time()) + memory.graph().where(request.sent()));
            facts.show(request.sent());
            facts.adviseIf(isLastSeenMissing(request), Advice.ASK_AGAIN);
            return;
        }
        if (!cell.isInStore() || read.storeReads().isEmpty()) {
            return;
        }
        // The handler that wrote the key may have read it first, which says nothing about the readers.
        Optional<TracedMessage> storing = memory.graph().messageOf(gain.event());
        List<TracedMessage> earlierReads = memory.reads().stream()
                .filter(each -> each.cell().equals(cell) && each.time() < read.end())
                .map(StoreRead::request)
                .filter(request -> request.src().equals(read.author()))
                .filter(request ->
                        request.sender().isEmpty() || !request.sender().equals(storing.flatMap(TracedMessage::sender)))
                .toList();
        // A node that has read this very key before may have relied on what it remembered.
        List<TracedTask> readers = memory.graph().tasks().stream()
                .filter(task ->
                        task.start() < read.end() && read.tasks().stream().anyMatch(task::descendsFrom))
                .toList();
        whyNot().ifPresent(whyNot -> whyNot.remembered(readers, earlierReads));
    }

    private void overwritten(String stored, Write gain, Write removal) {
        // A replica may only copy the result of a race at another node.
        List<Write> removals = trail
                .holdings(cell -> cell.name().equals(gain.cell().name()))
                .stream()
                .flatMap(other -> other.removal().stream())
                .toList();
        boolean isRace =
                Stream.concat(Stream.of(removal), removals.stream()).anyMatch(each -> why().raced(each.event()));
        if (isRace) {
            facts.observe(stored + ", but it did not stay there");
            return;
        }
        boolean isGoneFromNode =
                trail.holdingsAt(gain.cell().owner()).stream().noneMatch(other -> other.covers(read.end(), read.end()));
        // In a register, replacing a value is what a write is for.
        boolean isRegister =
                Set.of("write", "cas", "txn").contains(value.request().type());
        // A transaction that only reads may still touch an outbox, by adding an empty batch to it.
        boolean isSource = read.reads(gain.cell()) && !(isRegister && isChangedByReader(gain.cell()));
        boolean isLowerCommit = value.request().type().equals("commit_offsets")
                && removal.after().isNumber()
                && removal.after().asLong(Long.MAX_VALUE) < value.number();
        // A batch may lose a commit once the node has passed it on, but not before.
        boolean isOnlyCopy = isLowerCommit && isGoneFromNode && trail.carriers().isEmpty();
        if (!gain.cell().isInStore() && !isSource && !isOnlyCopy) {
            passedThrough(gain);
            return;
        }
        if (!isRegister || memory.graph().recording().isEmpty()) {
            facts.observe(stored);
        }
        facts.say(memory.describe(removal)).show(removal.event());
        if (isGoneFromNode && !isRegister) {
            removals.forEach(each -> facts.show(each.event()));
            facts.because(Cause.OVERWRITTEN).adviseIf(isLowerCommit, Advice.KEEP_HIGHEST_COMMIT);
        }
        facts.show(value.request().sent());
        memory.graph()
                .taskOf(removal.event())
                .flatMap(TracedTask::message)
                .ifPresent(cause -> facts.show(cause.sent()));
        staleReadBehind(removal).ifPresent(stale -> {
            new StaleReads(memory, facts).describe(stale);
            facts.adviseIf(facts.isBecause(Cause.OVERWRITTEN), Advice.USE_CAS);
        });
        why().changed(removal.event());
    }

    /** Returns the stale read of a key after which the same task wrote that key without cas. */
    private Optional<StoreRead> staleReadBehind(Write write) {
        return memory.graph()
                .messageOf(write.event())
                .filter(request -> request.type().equals("write"))
                .flatMap(TracedMessage::sender)
                .flatMap(task -> memory.reads().reversed().stream()
                        .filter(each -> each.cell().equals(write.cell()) && each.time() < write.event())
                        .filter(each -> task.caused(each.request()))
                        .findFirst())
                .filter(StoreRead::isStale);
    }

    private boolean isChangedByReader(Cell cell) {
        return read.inputs().stream()
                .filter(write -> write.cell().equals(cell))
                .flatMap(write -> memory.graph().taskOf(write.event()).stream())
                .anyMatch(read.tasks()::contains);
    }

    /** A field that the reply was not made from, such as an outbox, may well be meant to lose the value. */
    private void passedThrough(Write gain) {
        facts.observe(gain.node() + " had " + value + ", but later " + Words.reply(read.reply()));
        memory.graph().taskOf(gain.event()).ifPresent(task -> whyNot().ifPresent(whyNot -> whyNot.stored(task)));
    }

    /** The value reached the node that composed the reply, but no cell is known to have held it in time. */
    private void arrived(List<TracedTask> arrivals, Optional<Value> instead) {
        TracedTask first = arrivals.getFirst();
        TracedMessage message = first.message().orElseThrow();
        String node = first.node();
        String received = node + " received " + arrival(value, first);
        Optional<TracedTask> overwrite = instead.stream()
                .flatMap(other -> new ForwardSlice(memory, other).arrivalsAt(node).stream())
                .filter(task -> first.start() < task.start() && task.start() < read.end())
                .findFirst();
        Optional<Integer> crash = memory.graph().crash(node, arrivals.getLast().start(), read.end());
        // A process may have read its state at any time before it replied.
        if (first.start() > (memory.graph().trace().isFromWire() ? read.end() : read.startAt(node))) {
            facts.show(read.end());
        } else if (crash.isPresent()) {
            facts.say(received + " and crashed " + memory.graph().when(crash.get()));
            facts.because(Cause.LOST_IN_RESTART).show(crash.get());
            adviseToSave(node, crash.get());
        } else {
            String then = overwrite
                    .map(task -> ", then " + arrival(instead.orElseThrow(), task))
                    .orElse("");
            facts.observe(received + then + ", but later " + Words.reply(read.reply()));
            overwrite.map(TracedTask::start).ifPresent(facts::show);
            if (trail.holdingsAt(node).isEmpty()) {
                whyNot().ifPresent(whyNot -> whyNot.stored(first));
            }
        }
        facts.show(message.sent());
    }

    private String arrival(Value carried, TracedTask task) {
        return carried + " in " + Words.name(task.message().orElseThrow()) + " "
                + memory.graph().when(task.start());
    }
}
