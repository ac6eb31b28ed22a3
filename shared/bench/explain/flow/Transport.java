package bench.explain.flow;

import bench.explain.finding.Advice;
import bench.explain.finding.Cause;
import bench.explain.finding.Facts;
import bench.explain.flow.ForwardSlice.Holding;
import bench.explain.flow.Memory.Cell;
import bench.explain.flow.Memory.Write;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import bench.explain.why.Why;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sim.event.Event;

/** Explains why a value had not reached {@code target} by the event {@code end}: no copy was sent, or none accepted. */
record Transport(Memory memory, Value value, ForwardSlice trail, String target, int end, Facts facts) {
    /** A task that retries waits for the reply, and then pauses. */
    private static final int WAITS_PER_ATTEMPT = 2;

    void explain(TracedMessage wrongReply) {
        List<TracedMessage> sent = trail.carriers().stream()
                .filter(copy -> copy.dest().equals(target))
                .toList();
        String sender = sent.isEmpty() ? value.request().dest() : sent.getLast().src();
        Optional<TracedMessage> query = sent.isEmpty() ? unansweredQuery() : Optional.empty();
        if (sent.isEmpty()) {
            query.ifPresentOrElse(this::leftOut, () -> neverSent(wrongReply));
        } else {
            dropped(sent);
        }
        int lastMove = sent.isEmpty() ? value.request().sent() : sent.getLast().sent();
        if (query.isEmpty()) {
            reportCause(sender, sent, lastMove);
            Stream<TracedMessage> shown = sent.isEmpty()
                    ? Stream.concat(trail.carriers().stream(), messagesToTarget(lastMove))
                            .limit(2)
                    : Stream.of(sent.getLast(), sent.getFirst());
            shown.forEach(message -> facts.show(message.sent()));
        }
        showChanges(
                sent.isEmpty()
                        ? value.request().deliveries()
                        : sent.getLast().sender().stream().toList());
    }

    /** Reports the most specific cause that is known. */
    private void reportCause(String sender, List<TracedMessage> sent, int lastMove) {
        boolean isReported = reportUnusedContact(lastMove) || reportEnd(sender, sent);
        if (isReported) {
            return;
        }
        if (!sent.isEmpty()) {
            notResent(sent);
        }
        Optional<TracedTask> arrival = trail.arrivalsAt(sender).stream().findFirst();
        Stream<TracedTask> relays = trail.carriers().stream()
                .filter(TracedMessage::isBetweenNodes)
                .flatMap(copy -> trail.arrivalsAt(copy.dest()).stream().limit(1));
        boolean isExplained = value.whyNot(memory.graph(), facts)
                .map(whyNot -> whyNot.sent(sender, arrival, target, lastMove, end)
                        || sent.isEmpty() && relays.anyMatch(whyNot::forwarded))
                .orElse(false);
        if (!isExplained && sent.isEmpty()) {
            notSent();
        }
    }

    /**
     * Asks why a node with the value did not send it when the target sent it a message, such as a digest. The
     * handler of an update is left out, because it is right not to forward a duplicate.
     */
    private boolean reportUnusedContact(int after) {
        Set<String> updates = carrierTypes();
        Stream<TracedTask> handlers = memory.graph().messages().stream()
                .filter(message -> message.src().equals(target) && message.isBetweenNodes() && !message.isReply())
                .filter(message -> !updates.contains(message.type()) && after < message.sent() && message.sent() < end)
                .flatMap(message -> message.deliveries().stream())
                .filter(task ->
                        trail.holdingsAt(task.node()).stream().anyMatch(held -> held.covers(task.start(), end)));
        return value.whyNot(memory.graph(), facts)
                .map(whyNot -> handlers.anyMatch(whyNot::sentBack))
                .orElse(false);
    }

    private void dropped(List<TracedMessage> sent) {
        Stream<String> fates = sent.stream().map(Transport::fate);
        String senders = Words.some(sent.stream().map(TracedMessage::src));
        facts.observe(senders + " sent " + value + " to " + target + " " + Words.times(sent.size()) + ", and "
                + Words.some(fates) + (sent.size() > 1 ? " each time" : ""));
    }

    private static String fate(TracedMessage copy) {
        return copy.rejection()
                .map(error -> error.src() + " rejected it with " + Words.quote(error.text()))
                .or(() -> copy.drop().map(FaultPhrases::dropClause))
                .orElse("it never arrived");
    }

    /** Returns a query of the target that a node answered without the value, from a field that held it. */
    private Optional<TracedMessage> unansweredQuery() {
        return memory.graph().messages().stream()
                .filter(query -> query.src().equals(target)
                        && trail.isQuery(query)
                        && !query.replies().isEmpty())
                .filter(query -> trail.holdingsAt(query.dest()).stream()
                        .filter(holding ->
                                new BackwardSlice(memory, query.replies().getFirst()).reads(holding.cell()))
                        .anyMatch(holding -> holding.covers(
                                query.sent(), query.replies().getFirst().sent())))
                .filter(query -> !value.mayBeIn(query.replies().getFirst()))
                .findFirst();
    }

    private void leftOut(TracedMessage query) {
        String request = target + "'s " + Words.quote(query.text());
        facts.observe(query.dest() + " had " + value + ", but left it out of its reply to " + request
                + " and of all later replies");
        value.whyNot(memory.graph(), facts).ifPresent(whyNot -> {
            boolean isExplained = whyNot.returned(query.deliveries());
            if (!isExplained) {
                whyNot.sentBack(query.deliveries().getFirst());
            }
        });
        facts.show(query.replies().getFirst().sent()).show(query.sent());
    }

    private void neverSent(TracedMessage wrongReply) {
        TracedMessage request = value.request();
        String receivers = Words.some(trail.carriers().stream().map(TracedMessage::dest));
        facts.observe(request.dest() + " received " + value + " from " + request.src()
                + (receivers.isEmpty() ? "" : ". It was sent on to " + receivers) + ", but later "
                + Words.reply(wrongReply));
    }

    /** A node cannot resend a reply. */
    private void notResent(List<TracedMessage> sent) {
        TracedMessage last = sent.getLast();
        if (last.rejection().isEmpty()) {
            facts.because(Cause.NOT_RESENT);
            boolean hasStopped = last.sent() < end
                    && last.sender()
                            .filter(task -> stillHolds(task, last.sent()))
                            .isEmpty();
            facts.adviseIf(!last.isReply() && hasStopped, Advice.RESEND);
        }
    }

    /** A node that sent the target something else, or whose task threw, may have tried to send the value. */
    private void notSent() {
        int start = value.request().sent();
        boolean reachedOthers = !trail.carriers().isEmpty() && !isUncertain(start);
        boolean isSilent = messagesToTarget(start).findAny().isEmpty();
        boolean noneDropped =
                trail.carriers().stream().allMatch(copy -> copy.drop().isEmpty());
        if (noneDropped && (isSilent || reachedOthers)) {
            boolean hasThrown =
                    memory.graph().idsOf(Event.Threw.class).findAny().isPresent();
            facts.because(Cause.NOT_SENT).adviseIf(isSilent && !hasThrown, Advice.FORWARD);
        }
    }

    private Set<String> carrierTypes() {
        return trail.carriers().stream().map(TracedMessage::type).collect(Collectors.toSet());
    }

    private boolean isUncertain(int after) {
        Set<String> understood = carrierTypes();
        return messagesToTarget(after).anyMatch(other -> !understood.contains(other.type()) && value.mayBeIn(other));
    }

    private Stream<TracedMessage> messagesToTarget(int after) {
        return memory.graph().messages().stream()
                .filter(message ->
                        message.isBetweenServers() && message.dest().equals(target) && message.sent() > after)
                .filter(message -> message.sent() < value.horizon());
    }

    /** Reports that the sender lost the value in a crash, or took it out of a field such as an outbox, if it did. */
    private boolean reportEnd(String sender, List<TracedMessage> sent) {
        List<Holding> holdings = trail.holdingsAt(sender);
        Optional<Holding> last = holdings.stream()
                .filter(holding -> holdings.stream()
                        .noneMatch(other -> other.cell().equals(holding.cell()) && other.end() > holding.end()))
                .filter(holding -> holding.end() < end)
                .max(Comparator.comparing((Holding holding) -> mentionsTarget(holding.gain()))
                        .thenComparing(Holding::end));
        if (last.isEmpty()) {
            return false;
        }
        Holding holding = last.get();
        Optional<TracedTask> holder = memory.graph().tasks().stream()
                .filter(task -> task.node().equals(sender) && stillHolds(task, holding.end()))
                .findFirst();
        if (holder.isPresent()) {
            int await = lastEvent(holder.get());
            facts.observe(Words.name(holder.get()) + " may still have had " + value + ": it was waiting"
                    + memory.graph().where(await));
            facts.show(await);
            return true;
        }
        List<Holding> sources = holding.crash().isPresent() ? List.of() : otherSources(holding);
        if (!sources.isEmpty()) {
            reportSources(sources);
            return true;
        }
        if (!sent.isEmpty()
                && memory.graph().nanos(sent.getLast().sent()) > memory.graph().nanos(holding.end())) {
            // A task kept its own copy and sent it later, so the removal lost nothing.
            notResent(sent);
            List<TracedTask> senders = sent.getLast().sender().stream().toList();
            value.whyNot(memory.graph(), facts).ifPresent(whyNot -> whyNot.resent(senders, target));
            return true;
        }
        if (holding.crash().isEmpty() && reportSeveralRemovers()) {
            return true;
        }
        var why = new Why(memory.graph(), facts);
        boolean isRace = holding.crash().isEmpty() && why.raced(holding.end());
        if (holding.crash().isPresent()) {
            facts.say(sender + " crashed " + memory.graph().when(holding.end())).because(Cause.LOST_IN_RESTART);
            facts.adviseIf(!memory.mayHaveSaved(sender, value.request().sent(), holding.end()), Advice.SAVE_FIRST);
        } else if (!isRace) {
            facts.say(sender + " removed " + value + " from " + holding.cell()
                    + memory.graph().where(holding.end()) + ", " + memory.during(holding.end()));
            boolean isStillHeld = holdings.stream().anyMatch(other -> other.covers(end, end));
            facts.because(isStillHeld ? Cause.FORGOTTEN : Cause.OVERWRITTEN);
            boolean wasNotPutBack = memory.graph()
                    .taskOf(holding.end())
                    .flatMap(task -> value.whyNot(memory.graph(), facts).map(whyNot -> whyNot.kept(task)))
                    .orElse(false);
            if (!wasNotPutBack) {
                why.changed(holding.end());
            }
            facts.adviseIf(isStillHeld && !facts.hasSuspect(), Advice.KEEP_UNTIL_ACKNOWLEDGED);
        }
        facts.show(holding.end());
        return true;
    }

    /** Most nodes are right to remove a value that they have passed on, and the run does not show which one is wrong. */
    private boolean reportSeveralRemovers() {
        List<Write> removals = trail.holdings(cell -> !cell.isInStore()).stream()
                .flatMap(holding -> holding.removal().stream())
                .filter(removal -> removal.time() < end)
                .toList();
        List<String> nodes = removals.stream().map(Write::node).distinct().toList();
        if (nodes.size() > 1) {
            facts.say(Words.some(nodes.stream().sorted()) + " each removed " + value + " from a field");
            facts.show(value.request().sent());
            removals.forEach(removal -> facts.show(removal.event()));
        }
        return nodes.size() > 1;
    }

    /**
     * Returns the other fields from which a node could still have sent the value: they hold it to the end, and a
     * background task reads them. A field that only serves clients sends nothing.
     */
    private List<Holding> otherSources(Holding removed) {
        Cell gone = removed.cell();
        return trail
                .holdings(cell ->
                        !cell.owner().equals(gone.owner()) || !cell.fields().equals(gone.fields()))
                .stream()
                .filter(other ->
                        other.covers(end, end) && !backgroundReaders(other).isEmpty())
                .toList();
    }

    private List<TracedTask> backgroundReaders(Holding holding) {
        Map<Integer, Set<String>> fieldsRead = memory.graph().trace().fieldsSeen();
        return memory.graph().tasks().stream()
                .filter(task -> task.node().equals(holding.cell().owner())
                        && task.message().isEmpty())
                .filter(task -> holding.gain().time() < task.events().getLast() && task.start() < end)
                .filter(task -> fieldsRead
                        .getOrDefault(task.number(), Set.of())
                        .containsAll(holding.cell().fields()))
                .toList();
    }

    /** Asks why the nodes that still had the value did not send it. */
    private void reportSources(List<Holding> sources) {
        facts.observe(Words.some(sources.stream()
                .map(source -> source.cell().owner() + " still had " + value + " in " + source.cell())));
        List<TracedTask> readers = sources.stream()
                .flatMap(source -> backgroundReaders(source).stream())
                .toList();
        value.whyNot(memory.graph(), facts).ifPresent(whyNot -> whyNot.resent(readers, target));
    }

    /**
     * Returns whether a task still has its own copy of the value at the time of the read. It got that copy if it sent the
     * value, or if it or its parent handled the value at {@code event}. A loop that has gone on since has dropped it.
     */
    private boolean stillHolds(TracedTask task, int event) {
        EventGraph graph = memory.graph();
        Optional<TracedTask> handler = graph.taskOf(event);
        Optional<Integer> lastUse = trail.carriers().reversed().stream()
                .filter(copy -> copy.sender().equals(Optional.of(task)) && copy.sent() < end)
                .map(TracedMessage::sent)
                .findFirst()
                .or(() -> handler.filter(each -> each == task || task.parent().equals(handler))
                        .map(_ -> event));
        if (lastUse.isEmpty()
                || task.start() >= end
                || graph.crash(task.node(), task.start(), end).isPresent()) {
            return false;
        }
        long waits = task.events().stream()
                .filter(id -> lastUse.get() < id && id < end && graph.event(id) instanceof Event.Awaits)
                .count();
        return waits <= WAITS_PER_ATTEMPT && graph.event(lastEvent(task)) instanceof Event.Awaits;
    }

    private int lastEvent(TracedTask task) {
        return task.events().reversed().stream()
                .filter(id -> id < end)
                .findFirst()
                .orElseThrow();
    }

    /** Shows what the tasks that had the value, and those that they started, changed or threw. */
    private void showChanges(List<TracedTask> tasks) {
        EventGraph graph = memory.graph();
        graph.idsOf(Event.Threw.class)
                .filter(id -> graph.taskOf(id)
                        .flatMap(TracedTask::parent)
                        .filter(tasks::contains)
                        .isPresent())
                .findFirst()
                .ifPresent(facts::show);
        tasks.stream()
                .flatMap(task -> task.events().reversed().stream())
                .filter(id -> graph.event(id) instanceof Event.Threw || graph.event(id) instanceof Event.Changed)
                .forEach(facts::show);
    }

    private boolean mentionsTarget(Write write) {
        Predicate<String> mentions =
                Pattern.compile("\\b" + Pattern.quote(target) + "\\b").asPredicate();
        return mentions.test(write.cell().name())
                || mentions.test(write.before().toString())
                        != mentions.test(write.after().toString());
    }
}
