package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.flow.ForwardSlice.Holding;
import bench.explain.graph.Endpoints;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds where the forward slice of a value and the backward slice of a reply fail to meet. It starts next to the reply
 * and works towards the writer: the stores that were read, the fields of the nodes that were asked, then the network.
 */
final class MissingValue {
    private final Memory memory;
    private final Words words;
    private final ForwardSlice trail;
    private final BackwardSlice read;
    private final Value value;

    MissingValue(Memory memory, Witness.Missing witness) {
        this.memory = memory;
        this.words = new Words(memory.graph());
        this.value = witness.written().value();
        this.trail = new ForwardSlice(memory, value, witness.written().request());
        this.read = new BackwardSlice(memory, witness.reply());
    }

    Facts explain() {
        Facts facts = inStoreThatWasRead()
                .or(this::inReplyOfPeer)
                .or(this::rejectedByStore)
                .or(this::unansweredCall)
                .or(() -> read.storeReads().isEmpty() ? Optional.empty() : inOtherKey())
                .or(() -> inFields(read::reads))
                .or(this::inOtherKey)
                .or(() -> inFields(cell -> read.nodes().contains(cell.owner())))
                .or(this::receivedOnly)
                .orElseGet(() -> new Transport(memory, trail, read).explain());
        trail.holdings().forEach(holding -> facts.cite(holding.gain().event()));
        trail.carriers().stream().limit(10).forEach(carrier -> facts.cite(carrier.sent()));
        read.calls().forEach(call -> facts.cite(call.sent()));
        facts.cite(read.end());
        trail.origin().deliveries().forEach(handler -> facts.citeEndOf(handler, 5));
        return facts;
    }

    private Facts facts() {
        return new Facts(memory.graph());
    }

    private Optional<Facts> inStoreThatWasRead() {
        for (StoreRead storeRead : read.storeReads().reversed()) {
            List<Holding> holdings = trail.holdings(storeRead.cell()::equals, storeRead.time());
            if (holdings.isEmpty()) {
                continue;
            }
            Holding last = holdings.getLast();
            if (trail.isIn(storeRead.cell(), storeRead.returned())) {
                String source = storeRead.cell().toString();
                return Optional.of(
                        leftOut(storeRead.request(), source).show(last.gain().event()));
            }
            if (last.includes(storeRead.time())) {
                return Optional.of(Races.staleRead(memory, storeRead));
            }
            return Optional.of(removed(last));
        }
        return Optional.empty();
    }

    private Optional<Facts> inReplyOfPeer() {
        return read.calls().stream()
                .filter(TracedMessage::isBetweenNodes)
                .filter(call ->
                        read.answer(call).filter(trail.carriers()::contains).isPresent())
                .filter(call -> call.src().equals(read.node()))
                .findFirst()
                .map(call -> leftOut(call, call.dest()));
    }

    private Facts leftOut(TracedMessage call, String source) {
        Facts facts = facts().because(Cause.LEFT_OUT)
                .say("%s received %s from %s, but %s.", call.src(), value, source, outcome())
                .blame(read.end())
                .show(call.sent());
        read.tasks().forEach(task -> facts.citeEndOf(task, 3));
        return facts;
    }

    private String outcome() {
        return read.node() + " replied " + Words.reply(read.reply()) + " to " + Words.requestOf(read.reply());
    }

    /** Every attempt to put the value in a store failed. */
    private Optional<Facts> rejectedByStore() {
        List<TracedMessage> attempts = trail.carriers().stream()
                .filter(message -> Endpoints.isService(message.dest()) && message.sent() < read.end())
                .toList();
        if (attempts.isEmpty()
                || trail.holdings().stream().anyMatch(holding -> holding.cell().isInStore())) {
            return Optional.empty();
        }
        TracedMessage last = attempts.getLast();
        Optional<String> fate = last.drop()
                .map(drop -> FaultPhrases.dropClause(drop.fault()))
                .or(() -> last.replies().stream()
                        .filter(TracedMessage::isError)
                        .findFirst()
                        .map(error -> last.dest() + " rejected it with " + Words.reply(error)));
        return fate.map(clause -> {
            Facts facts = facts().blame(last.sent())
                    .say(
                            "%s sent a %s with %s to %s, but %s.",
                            last.src(), Words.type(last), value, Memory.keyOf(last), clause);
            acknowledgement()
                    .ifPresent(reply -> facts.because(Cause.WRONG_OUTCOME)
                            .say(
                                    "It never reached the store, yet %s acknowledged %s.",
                                    reply.src(), Words.requestOf(reply))
                            .show(reply.sent()));
            last.sender().ifPresent(task -> facts.citeEndOf(task, 3));
            return facts;
        });
    }

    private Optional<TracedMessage> acknowledgement() {
        return trail.origin().replies().stream()
                .filter(reply -> !reply.isError())
                .findFirst();
    }

    /** The reader asked a node that had the value, and replied without its answer. */
    private Optional<Facts> unansweredCall() {
        return read.calls().stream()
                .filter(call -> call.isBetweenNodes()
                        && call.sender().filter(read.tasks()::contains).isPresent())
                .filter(call -> !read.nodes().contains(call.dest()))
                .filter(call -> trail.arrivalsAt(call.dest()).stream().anyMatch(task -> task.start() < call.sent()))
                .filter(_ -> trail.arrivalsAt(read.node()).stream().noneMatch(task -> task.start() < read.end()))
                .findFirst()
                .map(call -> facts().blame(call.sent())
                        .cite(read.end())
                        .say("%s had received %s, and %s had not.", call.dest(), value, read.node())
                        .say(
                                "%s sent %s to %s, but %s without having an answer.",
                                call.src(), Words.type(call), call.dest(), outcome()));
    }

    /** The value was in a key that the reader did not read. */
    private Optional<Facts> inOtherKey() {
        List<Holding> holdings = trail.holdings(Cell::isInStore, read.end());
        if (holdings.isEmpty()) {
            return Optional.empty();
        }
        Holding last = holdings.getLast();
        Optional<StoreRead> stale =
                read.storeReads().stream().filter(StoreRead::isStale).findFirst();
        if (stale.isPresent()) {
            return Optional.of(Races.staleRead(memory, stale.get()));
        }
        if (last.end() < read.start()) {
            return Optional.of(removed(last));
        }
        Write gain = last.gain();
        Facts facts = facts().say("%s stored %s in %s %s.", gain.node(), value, gain.cell(), words.at(gain.time()));
        String request = Words.requestOf(read.reply());
        if (read.reads(gain.cell())) {
            facts.say("%s had read that key before then, and used the old value for %s.", read.node(), request);
        } else if (read.storeReads().isEmpty()) {
            facts.say("%s replied to %s without reading that key.", read.node(), request);
        } else {
            var keys = read.storeReads().stream()
                    .map(each -> "`" + Phrases.abbreviate(each.cell().name(), Words.WIDTH) + "`");
            facts.say("For %s, %s read %s, but not that key.", request, read.node(), Words.some(keys));
        }
        read.storeReads().reversed().stream()
                .limit(2)
                .forEach(each -> facts.blame(each.request().sent()));
        facts.show(gain.event());
        read.inputs().stream().limit(2).forEach(write -> facts.show(write.event()));
        read.tasks().forEach(task -> facts.citeEndOf(task, 2));
        return Optional.of(facts);
    }

    /** The value had been in one of the given fields by the time of the read. */
    private Optional<Facts> inFields(Predicate<Cell> filter) {
        List<Holding> holdings = trail.holdings(cell -> !cell.isInStore() && filter.test(cell), read.end()).stream()
                .filter(holding ->
                        holding.gain().time() < read.startAt(holding.cell().owner()))
                .toList();
        Optional<Holding> current = holdings.stream()
                .filter(holding -> holding.end() > read.end()
                        || holding.removal().filter(read::made).isPresent())
                .findFirst();
        if (current.isPresent()) {
            return current.map(this::heldButNotReturned);
        }
        return holdings.stream().max(Comparator.comparing(Holding::end)).map(this::removed);
    }

    private Facts heldButNotReturned(Holding holding) {
        Cell cell = holding.cell();
        Facts facts = facts().because(Cause.LEFT_OUT)
                .say("%s had %s in %s when the request arrived, but %s.", cell.owner(), value, cell, outcome());
        if (!read.reads(cell)) {
            facts.say("The handler did not read %s.", cell);
            read.calls().forEach(call -> facts.show(call.sent()));
            facts.show(holding.gain().event());
        }
        facts.blame(read.end()).show(holding.gain().event());
        read.inputs().stream()
                .filter(write -> !write.cell().equals(cell))
                .limit(2)
                .forEach(write -> facts.cite(write.event()));
        read.tasks().reversed().forEach(task -> facts.citeEndOf(task, 4));
        return facts;
    }

    private Facts removed(Holding holding) {
        Write gain = holding.gain();
        if (holding.crash().isPresent()) {
            int crash = holding.crash().get();
            return facts().because(Cause.LOST_IN_RESTART)
                    .say(
                            "%s kept %s in %s and lost it when it crashed %s.",
                            gain.node(), value, gain.cell(), words.at(crash))
                    .blame(gain.event())
                    .show(crash);
        }
        Write removal = holding.removal().orElseThrow();
        String change = removal.after().isMissingNode()
                        || removal.after().isArray() && removal.after().isEmpty()
                ? "removed it"
                : "overwrote it with " + Words.content(removal.after());
        return facts().because(Cause.OVERWRITTEN)
                .say(
                        "%s stored %s in %s, and %s %s %s.",
                        gain.node(),
                        value,
                        gain.cell(),
                        removal.node().equals(gain.node()) ? "later" : removal.node(),
                        change,
                        words.during(removal.event()))
                .blame(removal.event())
                .show(gain.event())
                .refinedBy(Races.behind(memory, gain, removal));
    }

    /** The value arrived at a node of the read, and no field is known to have held it. */
    private Optional<Facts> receivedOnly() {
        for (String node : read.nodes().reversed()) {
            List<TracedTask> arrivals = trail.arrivalsAt(node).stream()
                    .filter(arrival -> arrival.start() < read.startAt(node))
                    .toList();
            boolean passedOn = trail.carriers().stream()
                    .anyMatch(carrier ->
                            carrier.src().equals(node) && read.nodes().contains(carrier.dest()));
            boolean isOnlyARelay =
                    passedOn && node.equals(read.node()) && read.nodes().size() > 1;
            if (!arrivals.isEmpty() && !isOnlyARelay) {
                return Optional.of(received(arrivals));
            }
        }
        return Optional.empty();
    }

    private Facts received(List<TracedTask> arrivals) {
        TracedTask first = arrivals.getFirst();
        String node = first.node();
        TracedMessage message = first.message().orElseThrow();
        String arrival =
                String.format("%s received %s in %s %s", node, value, Words.request(message), words.at(first.start()));
        Optional<Integer> crash = memory.crash(node, arrivals.getLast().start(), read.end());
        Optional<Write> late =
                trail.holdings(cell -> cell.owner().equals(node) || cell.isInStore(), Integer.MAX_VALUE).stream()
                        .map(Holding::gain)
                        .findFirst();
        Facts facts = facts();
        if (crash.isPresent()) {
            facts.because(Cause.LOST_IN_RESTART)
                    .say(
                            "%s and crashed %s. No message brought it back before the read.",
                            arrival, words.at(crash.get()))
                    .show(crash.get());
        } else if (late.isPresent()) {
            Write gain = late.get();
            facts.say(
                            "%s, but it was not in %s until %s.",
                            arrival, gain.cell(), Phrases.time(memory.graph().nanos(gain.time())))
                    .say("%s had arrived before then.", Words.requestOf(read.reply()))
                    .blame(gain.event());
        } else if (memory.seesFields()) {
            facts.because(Cause.NOT_STORED).say("%s, but never stored it in a field.", arrival);
        } else {
            facts.say("%s, but later %s.", arrival, outcome());
        }
        TracedTask consumer = message.request().flatMap(TracedMessage::sender).orElse(first);
        facts.citeEndOf(consumer, 3).blame(message.sent());
        read.inputs().stream().limit(2).forEach(write -> facts.show(write.event()));
        return facts;
    }
}
