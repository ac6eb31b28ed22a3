package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Explains why a value had not reached any node that a read asked: it came late, was dropped, or was never sent. */
final class Transport {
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
        this.target = read.nodes().reversed().stream()
                .filter(node -> !trail.carriersTo(node).isEmpty())
                .findFirst()
                .orElse(read.nodes().size() == 2 ? read.nodes().getLast() : read.node());
    }

    Facts explain() {
        List<TracedTask> arrivals = trail.arrivalsAt(target);
        if (!arrivals.isEmpty()) {
            return late(arrivals.getFirst());
        }
        List<TracedMessage> sent = trail.carriersTo(target);
        if (sent.isEmpty()) {
            return neverSent();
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

    private Facts late(TracedTask arrival) {
        TracedMessage message = arrival.message().orElseThrow();
        Facts facts = new Facts(graph)
                .say(
                        "%s began to handle %s %s, and %s did not reach it until %s, in %s.",
                        target,
                        Words.requestOf(read.reply()),
                        words.at(read.startAt(target)),
                        value,
                        Phrases.time(graph.nanos(arrival.start())),
                        Words.request(message))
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
                        "%s sent %s to %s %s, %s, and no later message to %s contained it.",
                        Words.some(sent.stream().map(TracedMessage::src)),
                        value,
                        last.dest(),
                        Words.times(sent.size()),
                        drops(sent),
                        last.dest())
                .blame(last.sent())
                .show(sent.getFirst().sent());
        forgotten(last.src(), facts);
        last.sender().ifPresent(task -> citeDecisions(task, facts));
        citeBookkeeping(last.src(), facts);
        return facts;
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
        Map<String, List<TracedMessage>> byReceiver = trail.carriers().stream()
                .filter(TracedMessage::isBetweenNodes)
                .collect(Collectors.groupingBy(TracedMessage::dest, TreeMap::new, Collectors.toList()));
        for (var sent : byReceiver.entrySet()) {
            boolean allDropped =
                    sent.getValue().stream().allMatch(message -> message.drop().isPresent());
            if (allDropped && trail.arrivalsAt(sent.getKey()).isEmpty()) {
                // That node may have been the way to the target, or the loss may have nothing to do with it.
                return dropped(sent.getValue()).withoutCause().say("No node ever sent it to %s.", target);
            }
        }
        List<TracedMessage> others = graph.messages().stream()
                .filter(message -> message.isBetweenServers() && message.dest().equals(target))
                .filter(message -> message.sent() > trail.origin().sent())
                .toList();
        Facts facts = new Facts(graph);
        String received =
                origin + " received " + value + " from " + trail.origin().src();
        if (!byReceiver.isEmpty()) {
            facts.say(
                    "%s. It was sent on to %s, but no message to %s contained it.",
                    received, Words.some(byReceiver.keySet().stream()), target);
        } else if (others.isEmpty()) {
            facts.say("%s and never passed it on: after that, no server sent %s any message.", received, target);
        } else {
            facts.say(
                    "%s, but no message to %s contained it: %s only got %s.",
                    received, target, target, Words.some(others.stream().map(Words::type)));
        }
        // A process may encode its values in a way that the judge does not recognise.
        if (others.isEmpty() || !byReceiver.isEmpty() || !trail.holdings().isEmpty()) {
            facts.because(Cause.NOT_SENT);
        }
        Optional<Integer> crash = memory.crash(origin, trail.origin().sent(), read.end());
        if (crash.isPresent()) {
            facts.because(Cause.LOST_IN_RESTART)
                    .say("%s crashed %s.", origin, words.at(crash.get()))
                    .show(crash.get());
        } else {
            forgotten(origin, facts);
        }
        trail.carriers().stream().limit(2).forEach(carrier -> facts.show(carrier.sent()));
        trail.origin().deliveries().forEach(handler -> citeDecisions(handler, facts));
        citeBookkeeping(origin, facts);
        others.stream().limit(1).forEach(other -> facts.show(other.sent()));
        others.forEach(other -> facts.cite(other.sent()));
        return facts;
    }

    /** Reports that the sender took the value out of a field, such as an outbox. */
    private void forgotten(String sender, Facts facts) {
        trail.holdings(cell -> cell.owner().equals(sender), read.end()).stream()
                .flatMap(holding -> holding.removal().stream())
                .filter(removal -> trail.holdings(removal.cell()::equals, Integer.MAX_VALUE)
                                .getLast()
                                .end()
                        == removal.time())
                .max(Comparator.comparing((Write removal) -> mentionsTarget(removal))
                        .thenComparing(Write::time))
                .ifPresent(removal -> facts.say(
                                "%s removed it from %s %s.", sender, removal.cell(), words.during(removal.event()))
                        .blame(removal.event()));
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
