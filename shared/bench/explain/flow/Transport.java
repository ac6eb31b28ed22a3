package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.flow.ForwardSlice.Holding;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Explains why a value had not reached any node that a read asked: it came late, was dropped, or was never sent. */
final class Transport {
    private static final Pattern NODE_ID = Pattern.compile("\\[n[0-9]+]");

    /** A shorter delay would be printed as 0.0 ms. */
    private static final long MIN_DELAY_NANOS = 50_000;

    private final Memory memory;
    private final EventGraph graph;
    private final Words words;
    private final ForwardSlice trail;
    private final BackwardSlice read;
    private final Value value;
    private final String origin;
    private final String target;

    Transport(Memory memory, ForwardSlice trail, BackwardSlice read) {
        this.memory = memory;
        this.graph = memory.graph();
        this.words = new Words(graph);
        this.trail = trail;
        this.read = read;
        this.value = trail.value();
        this.origin = trail.origin().dest();
        this.target = read.sources().stream()
                .filter(node -> !trail.carriersTo(node).isEmpty())
                .findFirst()
                .orElse(read.author());
    }

    Facts explain() {
        List<TracedTask> arrivals = trail.arrivalsAt(target);
        if (!arrivals.isEmpty()) {
            return late(arrivals.getFirst());
        }
        List<TracedMessage> sent = trail.carriersTo(target);
        if (sent.isEmpty()) {
            return notInAnswer().orElseGet(this::neverSent);
        }
        if (sent.stream().allMatch(message -> message.drop().isPresent())) {
            return dropped(sent);
        }
        return new Facts(graph)
                .say(
                        "%s sent %s to %s, but it had not arrived when the run ended.",
                        sent.getLast().src(), value, target)
                .blame(sent.getLast().sent());
    }

    /** The target asked a node that had the value for its data, and the answer lacked the value. */
    private Optional<Facts> notInAnswer() {
        for (TracedMessage query : graph.messages()) {
            if (!query.src().equals(target)
                    || !memory.isQuery(query)
                    || query.replies().isEmpty()) {
                continue;
            }
            TracedTask handler = query.deliveries().getFirst();
            TracedMessage answer = query.replies().getFirst();
            Optional<Holding> holding =
                    trail.holdings(cell -> cell.owner().equals(query.dest()), handler.start()).stream()
                            .filter(each -> each.includes(answer.sent()))
                            .findFirst();
            if (holding.isPresent() && !value.mayBeIn(answer)) {
                Facts facts = new Facts(graph)
                        .say(
                                "%s had %s in %s when it got `%s` from %s, but left it out of its reply.",
                                query.dest(),
                                value,
                                holding.get().cell(),
                                Phrases.abbreviate(Phrases.message(query.body()), Words.WIDTH),
                                target)
                        .say("No later reply to %s contained it either.", target)
                        .blame(answer.sent())
                        .show(query.sent())
                        .citeEndOf(handler, 2);
                memory.writes().reversed().stream()
                        .filter(write -> write.node().equals(target) && write.time() < query.sent())
                        .limit(2)
                        .forEach(write -> facts.show(write.event()));
                return Optional.of(facts);
            }
        }
        return Optional.empty();
    }

    private Facts late(TracedTask arrival) {
        TracedMessage message = arrival.message().orElseThrow();
        long nanos = graph.nanos(arrival.start()) - graph.nanos(read.startAt(target));
        String delay = nanos < MIN_DELAY_NANOS ? "a moment" : Phrases.time(nanos);
        Facts facts = new Facts(graph)
                .say("%s did not have %s yet when it began to handle %s.", target, value, Words.requestOf(read.reply()))
                .say("It arrived %s later, in %s.", delay, Words.request(message))
                .blame(read.end());
        read.calls().forEach(call -> facts.show(call.sent()));
        return message == trail.origin()
                ? facts
                : facts.because(Cause.STALE_COPY).show(message.sent());
    }

    private Facts dropped(List<TracedMessage> sent) {
        TracedMessage last = sent.getLast();
        Facts facts = new Facts(graph)
                .because(Cause.NOT_RESENT)
                .say(
                        "%s sent %s to %s %s, %s, and %s.",
                        Words.some(sent.stream().map(TracedMessage::src)),
                        value,
                        last.dest(),
                        Words.times(sent.size()),
                        drops(sent),
                        notContained("later message", last.dest(), last.sent()))
                .blame(last.sent())
                .show(sent.getFirst().sent());
        senderGaveUp(last.src(), facts);
        last.sender().ifPresent(task -> citeDecisions(task, facts));
        citeBookkeeping(last.src(), facts);
        citeTraffic(last.sent(), facts);
        return facts;
    }

    /** Says that no message had the value, but more cautiously if one had a number that may be the value. */
    private String notContained(String noun, String node, int after) {
        return isUncertain(node, after)
                ? "the judge did not recognise it in any " + noun + " to " + node
                : "no " + noun + " to " + node + " contained it";
    }

    private boolean isUncertain(String node, int after) {
        Set<String> understood =
                trail.carriers().stream().map(TracedMessage::type).collect(Collectors.toSet());
        return graph.messages().stream()
                .filter(message -> message.isBetweenServers() && message.dest().equals(node) && message.sent() > after)
                .anyMatch(message -> !understood.contains(message.type()) && value.mayBeIn(message));
    }

    private static String drops(List<TracedMessage> sent) {
        List<String> clauses = sent.stream()
                .map(message ->
                        FaultPhrases.dropClause(message.drop().orElseThrow().fault()))
                .distinct()
                .toList();
        if (clauses.size() > 1) {
            return "every copy was lost";
        }
        return clauses.getFirst() + (sent.size() > 1 ? " each time" : "");
    }

    private Facts neverSent() {
        String absent = notContained("message", target, trail.origin().sent());
        Map<String, List<TracedMessage>> byReceiver = trail.carriers().stream()
                .filter(TracedMessage::isBetweenNodes)
                .collect(Collectors.groupingBy(TracedMessage::dest, TreeMap::new, Collectors.toList()));
        for (var sent : byReceiver.entrySet()) {
            boolean allDropped =
                    sent.getValue().stream().allMatch(message -> message.drop().isPresent());
            if (allDropped && trail.arrivalsAt(sent.getKey()).isEmpty()) {
                // That node may have been the way to the target, or the loss may have nothing to do with it.
                return dropped(sent.getValue()).withoutCause().say("Also, %s.", absent);
            }
        }
        List<TracedMessage> others = messagesToTarget(trail.origin().sent());
        Facts facts = new Facts(graph);
        String received =
                origin + " received " + value + " from " + trail.origin().src();
        if (!byReceiver.isEmpty()) {
            String receivers = Words.some(
                    byReceiver.keySet().stream().map(node -> node.equals(origin) ? origin + " itself" : node));
            facts.say("%s. It was sent on to %s, but %s.", received, receivers, absent);
        } else if (others.isEmpty()) {
            facts.say("%s, but after that no message from a node or a store reached %s.", received, target);
        } else {
            facts.say("%s, but %s.", received, absent);
        }
        // A node may encode its values in a way that the judge does not recognise.
        boolean isRecognisable =
                others.isEmpty() || !byReceiver.isEmpty() || !trail.holdings().isEmpty();
        if (isRecognisable) {
            facts.because(Cause.NOT_SENT);
        }
        senderGaveUp(origin, facts);
        if (isUncertain(target, trail.origin().sent())) {
            facts.withoutCause();
        }
        trail.carriers().stream().limit(2).forEach(carrier -> facts.show(carrier.sent()));
        trail.origin().deliveries().forEach(handler -> citeDecisions(handler, facts));
        citeBookkeeping(origin, facts);
        citeTraffic(trail.origin().sent(), facts);
        return facts;
    }

    private List<TracedMessage> messagesToTarget(int after) {
        return graph.messages().stream()
                .filter(message -> message.isBetweenServers() && message.dest().equals(target))
                .filter(message ->
                        message.sent() > after && !message.deliveries().isEmpty())
                .toList();
    }

    /** Adds the messages that reached the target without the value, and could have brought it. */
    private void citeTraffic(int after, Facts facts) {
        List<TracedMessage> others = messagesToTarget(after);
        others.stream().limit(1).forEach(other -> facts.show(other.sent()));
        others.forEach(other -> facts.cite(other.sent()));
        others.stream()
                .limit(1)
                .forEach(other -> facts.citeEndOf(other.deliveries().getFirst(), 1));
    }

    /** Reports what kept a node that had the value from sending it later, if the graph shows that. */
    private void senderGaveUp(String sender, Facts facts) {
        int since = trail.arrivalsAt(sender).stream()
                .mapToInt(TracedTask::start)
                .max()
                .orElse(read.end());
        Optional<Integer> crash = memory.crash(sender, since, read.end());
        if (crash.isPresent()) {
            facts.because(Cause.LOST_IN_RESTART)
                    .say("%s crashed %s.", sender, words.at(crash.get()))
                    .show(crash.get());
            return;
        }
        trail.holdings(cell -> cell.owner().equals(sender), read.end()).stream()
                .filter(holding -> trail.holdings(holding.cell()::equals, Integer.MAX_VALUE)
                                .getLast()
                        == holding)
                .flatMap(holding -> holding.removal().stream())
                .filter(removal -> mentionsTarget(removal)
                        || !NODE_ID.matcher(removal.cell().name()).find())
                .max(Comparator.comparing(this::mentionsTarget).thenComparing(Write::time))
                .ifPresentOrElse(
                        removal -> facts.say(
                                        "%s removed it from %s %s.",
                                        sender, removal.cell(), words.during(removal.event()))
                                .blame(removal.event()),
                        () -> reportException(sender, since, facts));
    }

    /** An exception is worth a sentence only in a task that had the value. Any other one merely gets its line cited. */
    private void reportException(String sender, int since, Facts facts) {
        Set<TracedTask> involved = new HashSet<>(trail.arrivalsAt(sender));
        trail.carriers().forEach(carrier -> carrier.sender().ifPresent(involved::add));
        List<Integer> exceptions = graph.idsOf(Event.Threw.class)
                .filter(id ->
                        since < id && id < read.end() && graph.endpointOf(id).equals(Optional.of(sender)))
                .boxed()
                .toList();
        exceptions.stream()
                .filter(id -> involved.contains(graph.taskOf(id).orElseThrow()))
                .findFirst()
                .ifPresent(id -> facts.say("On %s, a task that had the value %s.", sender, words.threw(id))
                        .show(id));
        exceptions.stream().limit(1).forEach(facts::show);
    }

    /** Adds how a task that had the value ended, and what else it changed. */
    private void citeDecisions(TracedTask task, Facts facts) {
        for (int event : task.events().reversed()) {
            if (graph.event(event) instanceof Event.Threw || graph.event(event) instanceof Event.Changed) {
                facts.show(event);
            }
        }
    }

    /** Adds the sender's last notes about the target, such as a cursor or a list of suspected peers. */
    private void citeBookkeeping(String sender, Facts facts) {
        memory.writes().reversed().stream()
                .filter(write -> write.node().equals(sender) && write.time() < read.end() && mentionsTarget(write))
                .map(Write::event)
                .collect(Collectors.toMap(graph::placeOf, event -> event, (latest, _) -> latest, LinkedHashMap::new))
                .values()
                .stream()
                .limit(2)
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
