package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.flow.ForwardSlice.Holding;
import bench.explain.graph.Endpoints;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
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
                .or(() -> read.sources().stream()
                        .flatMap(node -> receivedOnly(node).stream())
                        .findFirst())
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
                .filter(call -> read.answer(call)
                        .filter(trail.carriers()::contains)
                        .filter(answer -> value.countIn(answer) > value.countIn(read.reply()))
                        .isPresent())
                .filter(call -> call.src().equals(read.node()))
                .findFirst()
                .map(call -> leftOut(call, call.dest()));
    }

    private Facts leftOut(TracedMessage call, String source) {
        Facts facts = facts().say("%s got %s from %s, but %s.", call.src(), value, source, outcome(call.src()))
                .blame(read.end())
                .show(call.sent());
        read.tasks().forEach(task -> facts.citeEndOf(task, 3));
        return Value.payload(read.reply()).isEmpty() ? facts : facts.because(Cause.LEFT_OUT);
    }

    /** Returns what the client was told, as a clause that follows one about {@code subject}. */
    private String outcome(String subject) {
        String replier = subject.equals(read.node()) ? "" : read.node() + " ";
        String request = Words.requestOf(read.reply());
        if (Phrases.reply(read.reply().body()).length() > Words.WIDTH
                && !read.reply().isError()) {
            return replier + "left it out of the reply to " + request;
        }
        return replier + "replied " + Words.reply(read.reply()) + " to " + request;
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
                                    "The store never held the value, yet %s acknowledged %s.",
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
                .filter(call -> call.isBetweenNodes() && call.sender().isPresent())
                .filter(call -> !read.nodes().contains(call.dest()))
                .filter(call -> trail.arrivalsAt(call.dest()).stream().anyMatch(task -> task.start() < call.sent()))
                .filter(_ -> trail.arrivalsAt(read.node()).stream().noneMatch(task -> task.start() < read.end()))
                .findFirst()
                .map(call -> facts().blame(call.sent())
                        .cite(read.end())
                        .say("%s had received %s, and %s had not.", call.dest(), value, read.node())
                        .say(
                                "%s sent %s to %s, but %s without having an answer.",
                                call.src(), Words.type(call), call.dest(), outcome(call.src())));
    }

    /** The value was in a key that the reader did not read. */
    private Optional<Facts> inOtherKey() {
        List<Holding> holdings = trail.holdings(Cell::isInStore, read.end());
        if (holdings.isEmpty()) {
            return Optional.empty();
        }
        Holding last = holdings.getLast();
        Optional<StoreRead> stale =
                read.lastStoreReads().stream().filter(StoreRead::isStale).findFirst();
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
            facts.say("By then, %s had already read that key for %s.", read.node(), request);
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
        List<Holding> holdings = heldBeforeRead(filter);
        Optional<Holding> current =
                holdings.stream().filter(this::lastedUntilRead).findFirst();
        if (current.isPresent()) {
            return current.map(this::heldButNotReturned);
        }
        return holdings.stream().max(Comparator.comparing(Holding::end)).map(lost -> {
            Facts facts = removed(lost);
            heldBeforeRead(cell -> cell.owner().equals(lost.cell().owner())).stream()
                    .filter(this::lastedUntilRead)
                    .findFirst()
                    .ifPresent(kept -> facts.withoutCause()
                            .say("It was still in %s, which the handler did not read.", kept.cell()));
            return facts;
        });
    }

    private List<Holding> heldBeforeRead(Predicate<Cell> filter) {
        return trail.holdings(cell -> !cell.isInStore() && filter.test(cell), read.end()).stream()
                .filter(holding ->
                        holding.gain().time() < read.startAt(holding.cell().owner()))
                .toList();
    }

    private boolean lastedUntilRead(Holding holding) {
        return holding.end() > read.end()
                || holding.removal().filter(read::made).isPresent();
    }

    private Facts heldButNotReturned(Holding holding) {
        Cell cell = holding.cell();
        Facts facts = facts().say("%s had %s in %s, but %s.", cell.owner(), value, cell, outcome(cell.owner()));
        if (!read.author().equals(cell.owner()) && read.node().equals(cell.owner())) {
            facts.say("It had that reply from %s.", read.author());
            read.calls().forEach(call -> facts.blame(call.sent()));
        } else if (!read.reads(cell)) {
            facts.say("The handler did not read %s.", cell).show(holding.gain().event());
        }
        if (read.author().equals(cell.owner()) && !Value.payload(read.reply()).isEmpty()) {
            facts.because(Cause.LEFT_OUT);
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
        boolean isEmptied = removal.after().isMissingNode()
                || removal.after().isContainer() && removal.after().isEmpty();
        String change = isEmptied
                ? "removed it"
                : "replaced " + Words.content(removal.before()) + " with " + Words.content(removal.after());
        String actor = removal.node().equals(gain.node()) ? "but later" : "but then " + removal.node();
        return facts().because(Cause.OVERWRITTEN)
                .say(
                        "%s stored %s in %s, %s %s %s.",
                        gain.node(), value, gain.cell(), actor, change, words.during(removal.event()))
                .blame(removal.event())
                .show(gain.event())
                .refinedBy(Races.behind(memory, gain, removal));
    }

    /** The value arrived at a node that the read asked, and no field is known to have held it. */
    private Optional<Facts> receivedOnly(String node) {
        List<TracedTask> arrivals = trail.arrivalsAt(node).stream()
                .filter(arrival -> arrival.start() < read.startAt(node))
                .toList();
        if (arrivals.isEmpty()) {
            return Optional.empty();
        }
        TracedTask first = arrivals.getFirst();
        TracedMessage message = first.message().orElseThrow();
        String arrival = node + " received " + value + " in " + Words.request(message) + " " + words.at(first.start());
        Facts facts = crashedAfter(arrivals.getLast(), arrival)
                .or(() -> storedLate(node, arrival))
                .or(() -> passedOn(node, arrival))
                .orElseGet(() -> notStored(first, arrival));
        TracedTask consumer = message.request().flatMap(TracedMessage::sender).orElse(first);
        facts.citeEndOf(consumer, 4).blame(message.sent());
        read.inputs().stream().limit(2).forEach(write -> facts.show(write.event()));
        return Optional.of(facts);
    }

    private Optional<Facts> crashedAfter(TracedTask last, String arrival) {
        return memory.crash(last.node(), last.start(), read.start())
                .map(crash -> facts().because(Cause.LOST_IN_RESTART)
                        .say("%s and crashed %s. No message brought it back before the read.", arrival, words.at(crash))
                        .show(crash));
    }

    private Optional<Facts> storedLate(String node, String arrival) {
        return trail.holdings(cell -> cell.owner().equals(node) || cell.isInStore(), Integer.MAX_VALUE).stream()
                .map(Holding::gain)
                .findFirst()
                .map(gain -> facts().say(
                                "%s, but it was not in %s until %s.",
                                arrival,
                                gain.cell(),
                                Phrases.time(memory.graph().nanos(gain.time())))
                        .say("In between, %s began to handle %s.", node, Words.requestOf(read.reply()))
                        .blame(gain.event()));
    }

    /** The node that the client wrote to left the value to a peer, and did not ask that peer for the read. */
    private Optional<Facts> passedOn(String node, String arrival) {
        return trail.carriers().stream()
                .filter(carrier ->
                        memory.seesFields() && node.equals(trail.origin().dest()))
                .filter(carrier -> carrier.src().equals(node) && !read.nodes().contains(carrier.dest()))
                .filter(carrier -> carrier.isBetweenNodes() && carrier.sent() < read.start())
                .findFirst()
                .map(carrier -> {
                    Facts facts = facts().say("%s and sent it on to %s without storing it.", arrival, carrier.dest())
                            .say("Later it %s without asking %s.", outcome(node), carrier.dest())
                            .show(carrier.sent());
                    read.calls().forEach(call -> facts.show(call.sent()));
                    return facts.blame(read.end());
                });
    }

    private Facts notStored(TracedTask handler, String arrival) {
        // If no field anywhere shows the value, the node may have stored it in a form that the judge cannot recognise.
        boolean isRecognisable =
                trail.holdings().stream().anyMatch(holding -> !holding.cell().isInStore());
        if (!memory.seesFields() || !isRecognisable) {
            Facts facts = facts().say("%s, but later %s.", arrival, outcome(handler.node()));
            memory.writes().stream()
                    .filter(write -> handler.events().contains(write.event()))
                    .forEach(write -> facts.show(write.event()));
            return facts;
        }
        Facts facts = facts().because(Cause.NOT_STORED).say("%s, but never stored it.", arrival);
        handler.events().stream()
                .filter(id -> memory.graph().event(id) instanceof Event.Threw)
                .forEach(id -> facts.withoutCause()
                        .say("The handler %s.", words.threw(id))
                        .blame(id));
        return facts;
    }
}
