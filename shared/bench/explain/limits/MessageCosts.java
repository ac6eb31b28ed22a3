package bench.explain.limits;

import bench.explain.finding.Cause;
import bench.explain.finding.Cost;
import bench.explain.finding.Finding;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.explain.graph.TracedTask;
import bench.explain.limits.MessageKinds.Kind;
import bench.explain.limits.MessageKinds.Series;
import bench.trace.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says where the messages of a run go: by type, by line, and by what they achieve. */
final class MessageCosts {
    private static final int MAX_ROWS = 5;
    private static final int MAX_QUOTE = 40;
    private static final int MAX_HANDLER_LINES = 4;

    /** A smaller share of all messages does not explain a missed limit. */
    private static final double SIGNIFICANT_SHARE = 0.25;

    private static final double SMALLEST_BATCH = 1.5;

    private final EventGraph graph;
    private final ValueSpread spread;
    private final MessageKinds kinds;
    private final SourceLines source;
    private final List<TracedMessage> all;
    private final List<Integer> events = new ArrayList<>();
    private final List<Place> lines = new ArrayList<>();

    MessageCosts(EventGraph graph) {
        this.graph = graph;
        this.spread = new ValueSpread(graph);
        this.kinds = new MessageKinds(graph, spread);
        this.source = new SourceLines(graph);
        this.all = graph.messages().stream()
                .filter(TracedMessage::isBetweenServers)
                .toList();
    }

    /** Returns a row for each of the most frequent types and one for the rest, so that the rows add up. */
    List<Cost> byType(Map<String, Long> counts, long operations) {
        List<Cost> costs = counts.entrySet().stream()
                .map(type -> new Cost(type.getKey(), (double) type.getValue() / operations, lineOf(type.getKey())))
                .sorted(Comparator.comparingDouble(Cost::msgsPerOp).reversed().thenComparing(Cost::type))
                .toList();
        if (costs.size() <= MAX_ROWS) {
            return costs;
        }
        double rest =
                costs.stream().skip(MAX_ROWS - 1).mapToDouble(Cost::msgsPerOp).sum();
        return Stream.concat(costs.stream().limit(MAX_ROWS - 1), Stream.of(new Cost("other types", rest, null)))
                .toList();
    }

    private Place lineOf(String type) {
        List<TracedMessage> ofType =
                all.stream().filter(message -> message.type().equals(type)).toList();
        return largestGroup(ofType, TracedMessage::place).stream()
                .findFirst()
                .flatMap(TracedMessage::place)
                .orElse(null);
    }

    /** @param opening the first words of the statement, which say what the graph covers */
    Finding finding(String opening) {
        List<Map.Entry<Kind, List<TracedMessage>>> ranked = kinds.messagesByKind().entrySet().stream()
                .sorted(Comparator.comparingInt(kind -> -kind.getValue().size()))
                .toList();
        List<String> shares = ranked.stream()
                .filter(kind -> !perOperation(kind.getValue().size()).equals("0.0"))
                .map(kind -> perOperation(kind.getValue().size()) + " " + kind.getKey().phrase)
                .toList();
        String breakdown =
                opening + " " + perOperation(all.size()) + " messages per operation, " + Phrases.list(shares);
        Optional<Map.Entry<Kind, List<TracedMessage>>> waste = ranked.stream()
                .filter(kind -> kind.getKey().isRedundant && isSignificant(kind.getValue()))
                .findFirst();
        String detail;
        Optional<Cause> cause;
        if (waste.isPresent()) {
            detail = example(waste.get().getKey(), waste.get().getValue());
            cause = Optional.of(Cause.REDUNDANT_MESSAGES);
        } else {
            List<TracedMessage> useful = kinds.messagesByKind().getOrDefault(Kind.NEW, List.of());
            double batch = useful.stream()
                    .mapToInt(message -> spread.values(message).cardinality())
                    .average()
                    .orElse(SMALLEST_BATCH);
            detail = useful.isEmpty()
                    ? ""
                    : String.format(Locale.ROOT, " A message with a new value carries %.1f values on average.", batch);
            cause = Optional.of(Cause.NOT_BATCHED).filter(_ -> batch < SMALLEST_BATCH);
            TracedMessage message = typical(useful.isEmpty() ? all : useful);
            events.add(message.sent());
            lines.addAll(source.behind(message));
        }
        ranked.forEach(kind -> typical(kind.getValue()).place().ifPresent(lines::add));
        String statement = breakdown + "." + idleShare() + detail;
        return new Finding(cause, statement, events, events.stream().limit(1).toList(), lines);
    }

    /** A redundant message also costs its reply. */
    private boolean isSignificant(List<TracedMessage> messages) {
        return messages.size() + messages.stream().filter(kinds::hasReply).count() >= SIGNIFICANT_SHARE * all.size();
    }

    private String example(Kind kind, List<TracedMessage> messages) {
        TracedMessage message = typical(messages);
        Series series = kinds.series(message);
        String sent = " For example, " + message.src() + " sent " + message.dest() + " `"
                + Phrases.abbreviate(Phrases.message(message.body()), MAX_QUOTE) + "`"
                + (series.sends.size() == 1 ? "" : " " + series.sends.size() + " times")
                + message.place().map(place -> " at " + graph.phrase(place)).orElse("");
        events.add(message.sent());
        events.add(series.sends.getFirst().sent());
        String remark = switch (kind) {
            case RESENT_AFTER_REPLY -> ", although " + reply(series);
            case RESENT -> series.replyArrival.isEmpty() ? " and got no reply" : "; " + reply(series);
            case KNOWN -> origin(message);
            default -> "";
        };
        if (kind == Kind.RESENT_AFTER_REPLY) {
            source.backwards(series.replyArrival.orElseThrow()).stream()
                    .limit(MAX_HANDLER_LINES)
                    .forEach(lines::add);
        }
        lines.addAll(source.behind(message));
        return sent + remark + ".";
    }

    private String reply(Series series) {
        TracedTask arrival = series.replyArrival.orElseThrow();
        TracedMessage reply = arrival.message().orElseThrow();
        events.add(reply.sent());
        long nanos = graph.nanos(arrival.start())
                - graph.nanos(series.sends.getFirst().sent());
        return "`" + reply.type() + "` arrived " + Phrases.time(nanos) + " after the first"
                + arrival.lastPlace()
                        .map(place -> " and ran " + graph.phrase(place))
                        .orElse("");
    }

    /** Says from whom the receiver had the last value of a message. */
    private String origin(TracedMessage message) {
        int value = spread.values(message).length() - 1;
        TracedMessage first = spread.firstArrival(message.dest(), value)
                .flatMap(graph::messageOf)
                .orElseThrow();
        events.add(first.sent());
        return ", but " + message.dest() + " had already received " + value + " from " + first.src();
    }

    /** Mentions the longest pause between client operations, if it holds many of the messages. */
    private String idleShare() {
        List<Integer> invocations =
                graph.operations().stream().map(TracedOperation::invoked).toList();
        int from = 0;
        int to = 0;
        for (int i = 1; i < invocations.size(); i++) {
            if (between(invocations.get(i - 1), invocations.get(i)) > between(from, to)) {
                from = invocations.get(i - 1);
                to = invocations.get(i);
            }
        }
        long idle = sentBetween(from, to);
        return idle < SIGNIFICANT_SHARE * all.size()
                ? ""
                : " Of all these, " + perOperation(idle) + " were sent in " + Phrases.time(between(from, to))
                        + " without a client request.";
    }

    private long sentBetween(int from, int to) {
        return all.stream()
                .filter(message -> message.sent() > from && message.sent() < to)
                .count();
    }

    private long between(int from, int to) {
        return graph.nanos(to) - graph.nanos(from);
    }

    /** Returns a message from the middle of the run, of the most frequent type and line. */
    private static TracedMessage typical(List<TracedMessage> messages) {
        List<TracedMessage> alike = largestGroup(messages, message -> List.of(message.type(), message.place()));
        return alike.get(alike.size() / 2);
    }

    private static <K> List<TracedMessage> largestGroup(List<TracedMessage> messages, Function<TracedMessage, K> key) {
        return messages.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    private String perOperation(long messages) {
        return String.format(
                Locale.ROOT, "%.1f", (double) messages / graph.operations().size());
    }
}
