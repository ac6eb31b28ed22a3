package bench.explain.limits;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import bench.explain.finding.Advice;
import bench.explain.finding.Cause;
import bench.explain.finding.Cost;
import bench.explain.finding.Facts;
import bench.explain.finding.Finding;
import bench.explain.graph.Bodies;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sim.event.Event;
import sim.event.Place;
import text.Durations;

/** Says where the messages between servers go: by type, by line, and by what they achieve. */
final class MessageCosts {
    private static final int MAX_ROWS = 5;

    private final EventGraph graph;
    private final int operations;
    private final List<TracedMessage> all;

    /** @param operations how many client operations share the cost of the graph's messages */
    MessageCosts(EventGraph graph, int operations) {
        this.graph = graph;
        this.operations = Math.max(1, operations);
        this.all = graph.messages().stream()
                .filter(TracedMessage::isBetweenServers)
                .toList();
    }

    /** Returns a row for each of the most frequent types and one for the rest, so that the rows add up. */
    List<Cost> byType(Map<String, Long> counts, long operationsOfRun) {
        List<Cost> costs = new ArrayList<>();
        counts.forEach((type, count) -> costs.add(new Cost(type, (double) count / operationsOfRun, lineOf(type))));
        costs.sort(Comparator.comparingDouble(Cost::msgsPerOp).reversed().thenComparing(Cost::type));
        if (costs.size() > MAX_ROWS) {
            List<Cost> rest = costs.subList(MAX_ROWS - 1, costs.size());
            double sum = rest.stream().mapToDouble(Cost::msgsPerOp).sum();
            rest.clear();
            costs.add(new Cost("other types", sum, null));
        }
        return costs;
    }

    private Place lineOf(String type) {
        var ofType = all.stream().filter(each -> each.type().equals(type)).toList();
        return ofType.isEmpty() ? null : typical(ofType).place().orElse(null);
    }

    /** @param opening the first words of the statement, which say what the graph covers */
    Finding finding(String opening) {
        var spread = new ValueSpread(graph);
        Set<TracedMessage> informative = spread.isComplete() ? spread.informative() : Set.of();
        String nothingNew = spread.isComplete() ? " without a new value" : "";
        Set<List<?>> contents = new HashSet<>();
        Map<String, Integer> effects = new LinkedHashMap<>();
        for (TracedMessage message : all) {
            boolean isFirst = contents.add(content(message));
            String effect = isFirst ? "are first sends" + nothingNew : "repeat an earlier message";
            if (informative.contains(message)) {
                effect = "deliver a new value";
            } else if (message.isReply()) {
                effect = "are replies" + nothingNew;
            }
            effects.merge(effect, 1, Integer::sum);
        }
        List<String> shares = new ArrayList<>();
        effects.forEach((effect, count) -> shares.add(perOperation(count) + " " + effect));
        String total = perOperation(all.size());
        var facts = new Facts(graph).because(Cause.EXCESS_MESSAGES);
        if (spread.isComplete()) {
            long sends = all.stream()
                    .filter(message -> spread.countIn(message) > 0)
                    .map(MessageCosts::content)
                    .distinct()
                    .count();
            facts.adviseIf(all.stream().allMatch(message -> spread.countIn(message) <= 1), Advice.BATCH);
            facts.adviseIf(sends > 2L * informative.size(), Advice.USE_FEWER_LINKS);
        }
        return withExample(opening + " " + total + " messages per operation, " + Phrases.list(shares), spread, facts);
    }

    private Finding withExample(String breakdown, ValueSpread spread, Facts facts) {
        TracedMessage typical = typical(all);
        TracedMessage example = typical.request().orElse(typical);
        var copies = all.stream()
                .filter(each -> content(each).equals(content(example)))
                .toList();
        TracedMessage first = copies.getFirst();
        String statement = breakdown + ". For example, " + first.src() + " sent " + first.dest() + " "
                + Words.quote(first.text()) + (copies.size() == 1 ? "" : " " + copies.size() + " times");
        Optional<TracedTask> response = all.stream()
                .filter(message ->
                        message.sender().filter(first.deliveries()::contains).isPresent())
                .filter(message -> copies.size() > 1 && message.dest().equals(first.src()))
                .flatMap(message -> message.deliveries().stream())
                .findFirst();
        if (response.isPresent()) {
            long nanos = graph.nanos(response.get().start()) - graph.nanos(first.sent());
            statement += "; the response to the first arrived after " + Durations.rounded(nanos);
            boolean hasTimedOut = first.expectsReply()
                    && hasResumedBefore(first, response.get().start());
            boolean isImpatient =
                    hasTimedOut || copies.getLast().sent() < response.get().start();
            facts.adviseIf(
                    spread.countIn(first) > 0, isImpatient ? Advice.WAIT_FOR_RESPONSE : Advice.SEND_ONLY_CHANGES);
        }
        facts.say(statement).show(example.sent()).show(first.sent());
        return facts.toFinding(List.of(first.sent(), example.sent()));
    }

    /** Returns whether the task that awaited a reply went on before an event. */
    private boolean hasResumedBefore(TracedMessage request, int event) {
        List<Integer> next = request.sender().stream()
                .flatMap(task -> task.events().stream())
                .filter(id -> request.sent() < id && id < event)
                .toList();
        return next.size() > 1 && graph.event(next.getFirst()) instanceof Event.Awaits;
    }

    private static List<?> content(TracedMessage message) {
        return List.of(message.src(), message.dest(), message.type(), Bodies.payload(message.body()));
    }

    /** Returns a message from the middle of the run, sent by the line that sent the most. */
    private static TracedMessage typical(List<TracedMessage> messages) {
        var byLine = messages.stream().collect(groupingBy(TracedMessage::place, LinkedHashMap::new, toList()));
        List<TracedMessage> most = Collections.max(byLine.values(), Comparator.comparingInt(List::size));
        return most.get(most.size() / 2);
    }

    private String perOperation(double count) {
        return String.format(Locale.ROOT, "%.1f", count / operations);
    }
}
