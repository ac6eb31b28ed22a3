package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.flow.ForwardSlice.Holding;
import bench.explain.flow.Memory.Cell;
import bench.explain.flow.Memory.StoreRead;
import bench.explain.flow.Memory.Write;
import bench.explain.graph.Endpoints;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds where the forward slice of a value and the backward slice of a reply fail to meet. It starts next to the reply
 * and works towards the writer: the cells that were read, other cells, the node's inbox, and then the network.
 */
final class MissingValue {
    private final Memory memory;
    private final Words words;
    private final Value value;
    private final ForwardSlice trail;
    private final BackwardSlice read;
    private final Facts facts;

    MissingValue(Memory memory, Value value, BackwardSlice read, Facts facts) {
        this.memory = memory;
        this.words = new Words(memory.graph());
        this.value = value;
        this.trail = new ForwardSlice(memory, value);
        this.read = read;
        this.facts = facts;
    }

    void explain() {
        String reader = read.author();
        Optional<Holding> holding = nearestHolding();
        Optional<Holding> late =
                trail.holdings(read::reads, Integer.MAX_VALUE).stream().findFirst();
        List<TracedTask> arrivals = trail.arrivalsAt(reader);
        List<TracedMessage> toStores = trail.carriers().stream()
                .filter(message -> Endpoints.isService(message.dest()) && message.sent() < read.end())
                .toList();
        if (!toStores.isEmpty()
                && trail.holdings(Cell::isInStore, Integer.MAX_VALUE).isEmpty()) {
            rejected(toStores.getLast());
        } else if (holding.isPresent()) {
            held(holding.get());
        } else if (late.isPresent()) {
            Write gain = late.get().gain();
            facts.say(
                    gain.node() + " stored " + value + " in " + gain.cell() + " " + words.at(gain.time()) + tooLate());
            facts.show(gain.event()).show(read.end());
        } else if (!arrivals.isEmpty()) {
            arrived(arrivals);
        } else {
            new Transport(memory, value, trail, reader, facts).explain();
        }
        trail.cite(facts);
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
                .flatMap(kind -> trail.holdings(kind, read.end()).stream()
                        .filter(holding -> holding.gain().time() < timeOfRead(holding.cell()))
                        .max(Comparator.comparing(Holding::end))
                        .stream())
                .findFirst();
    }

    private Optional<StoreRead> readOf(Cell cell) {
        return read.storeReads().stream()
                .filter(each -> each.cell().equals(cell))
                .findFirst();
    }

    private int timeOfRead(Cell cell) {
        return readOf(cell).map(StoreRead::time).orElse(read.startAt(cell.owner()));
    }

    private String tooLate() {
        return ", but " + read.reply().src() + " had already begun to handle " + Words.request(read.reply());
    }

    private void rejected(TracedMessage attempt) {
        facts.say(attempt.src() + " sent " + value + " to " + Memory.keyOf(attempt) + ", but the store never held it")
                .show(attempt.sent());
        attempt.sender().ifPresent(facts::citeEndOf);
        if (value.request().replies().stream().anyMatch(reply -> !reply.isError())) {
            facts.say(Words.request(value.request()) + " was acknowledged anyway")
                    .because(Cause.WRONG_OUTCOME);
        }
    }

    private void held(Holding holding) {
        Cell cell = holding.cell();
        String stored = holding.gain().node() + " stored " + value + " in " + cell;
        Optional<StoreRead> stale = read.storeReads().stream()
                .filter(each -> each.isStale() && (each.cell().equals(cell) || !read.reads(cell)))
                .findFirst();
        List<TracedTask> fetches = trail.arrivalsAt(read.author()).stream()
                .filter(task -> task.start() < read.end()
                        && task.message().orElseThrow().src().equals(cell.owner()))
                .toList();
        if (holding.end() < timeOfRead(cell) && holding.crash().isPresent()) {
            facts.say(stored + " and lost it when it crashed " + words.at(holding.end()));
            facts.because(Cause.LOST_IN_RESTART).show(holding.gain().event()).show(holding.end());
        } else if (holding.end() < timeOfRead(cell)) {
            facts.say(stored + ". Then " + words.write(holding.removal().orElseThrow()));
            overwritten(holding.gain(), holding.removal().orElseThrow());
        } else if (stale.isPresent()) {
            WrongValue.reportStale(stale.get(), words, facts);
        } else if (cell.isInStore() && !read.reads(cell) && !fetches.isEmpty()) {
            arrived(fetches);
        } else {
            facts.say(stored + ", but " + Words.reply(read.reply()));
            if (!read.reads(cell)) {
                facts.say("The handler did not read that " + (cell.isInStore() ? "key" : "field"));
            }
            if (cell.isInStore() && !read.reads(cell) && !read.storeReads().isEmpty()) {
                facts.say("It read "
                        + Words.some(read.storeReads().stream()
                                .map(each -> Words.quote(each.cell().name()))));
                read.storeReads().stream()
                        .limit(2)
                        .forEach(each -> facts.show(each.request().sent()));
            }
            facts.show(read.end());
        }
        facts.show(holding.gain().event());
    }

    private void overwritten(Write gain, Write removal) {
        Optional<TracedTask> task = memory.graph().taskOf(removal.event());
        Optional<Integer> await = task.flatMap(each -> WrongValue.awaitAround(memory.graph(), each, gain.time()));
        boolean hadRead = !removal.cell().isInStore()
                || memory.reads().stream()
                        .filter(each -> each.cell().equals(gain.cell()) && each.time() < gain.time())
                        .anyMatch(each -> each.request().sender().equals(task));
        boolean isGoneFromNode = trail
                .holdings(cell -> cell.owner().equals(gain.cell().owner()), read.end())
                .stream()
                .noneMatch(other -> other.end() > read.end());
        // In a register, replacing a value is what a write is for.
        boolean isRegister =
                Set.of("write", "cas", "txn").contains(value.request().type());
        facts.show(removal.event());
        if (await.isPresent() && hadRead && !task.equals(memory.graph().taskOf(gain.event()))) {
            facts.say("That task had started before the value was stored")
                    .because(Cause.INTERLEAVED)
                    .show(await.get());
        } else if (isGoneFromNode && !isRegister) {
            facts.because(Cause.OVERWRITTEN);
        }
    }

    /** The value reached the node that composed the reply, but no cell is known to have held it in time. */
    private void arrived(List<TracedTask> arrivals) {
        TracedTask first = arrivals.getFirst();
        TracedMessage message = first.message().orElseThrow();
        String node = first.node();
        String received = node + " received " + value + " in " + Words.request(message) + " " + words.at(first.start());
        Optional<Integer> crash = memory.crash(node, arrivals.getLast().start(), read.end());
        // If no field anywhere shows the value, the node may store it in a form that the judge cannot recognise.
        boolean isNeverStored = trail.holdings(cell -> cell.owner().equals(node), Integer.MAX_VALUE)
                        .isEmpty()
                && !trail.holdings(cell -> !cell.isInStore(), Integer.MAX_VALUE).isEmpty()
                && memory.graph().trace().looksIntoNodes();
        if (first.start() > read.startAt(node)) {
            facts.say(received + tooLate()).show(read.end());
        } else if (crash.isPresent()) {
            facts.say(received + " and crashed " + words.at(crash.get()) + ". No message brought it back");
            facts.because(Cause.LOST_IN_RESTART).show(crash.get());
        } else {
            facts.say(received
                    + (isNeverStored ? " and never stored it. Later " : ", but later ")
                    + Words.reply(read.reply()));
            facts.citeEndOf(message.request().flatMap(TracedMessage::sender).orElse(first));
        }
        facts.show(message.sent());
    }
}
