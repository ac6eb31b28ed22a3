package bench.explain.limits;

import bench.checker.set.StableLatency;
import bench.explain.finding.Cause;
import bench.explain.finding.Finding;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
import bench.trace.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Splits the stable latency of one value into time in the network and time at nodes. The latency runs from the
 * acknowledgement to the last read that missed the value, so only the part of the path inside that interval counts.
 */
final class CriticalPath {
    private static final int MAX_ROUTE = 6;
    private static final long NOTICEABLE_NANOS = 1_000_000;

    /** The value reached a node at the event {@code held}, left in {@code message} and arrived at {@code delivered}. */
    private record Hop(int held, TracedMessage message, int delivered) {}

    private final EventGraph graph;
    private final ValueSpread spread;
    private final StableLatency latency;

    CriticalPath(EventGraph graph, StableLatency latency) {
        this.graph = graph;
        this.spread = new ValueSpread(graph);
        this.latency = latency;
    }

    /** @param role why this value is followed, such as {@code the slowest} */
    Finding finding(String role) {
        Optional<TracedOperation> read = Optional.ofNullable(latency.missed())
                .flatMap(missed -> graph.operationAt(missed.index()))
                .filter(operation -> !operation.requests().isEmpty());
        String subject = "Value " + latency.value() + ", " + role + ", was still missing"
                + read.map(operation -> " at " + operation.server()).orElse("") + " after " + latency.millis() + " ms";
        int value = ((Number) latency.value()).intValue();
        Optional<Integer> arrival = read.flatMap(operation -> spread.firstArrival(operation.server(), value));
        List<Integer> reads = read.stream()
                .map(operation -> operation.requests().getFirst().sent())
                .toList();
        if (arrival.isEmpty() || !spread.isComplete()) {
            List<Place> senders = graph.messages().stream()
                    .filter(message -> message.isBetweenServers() && !message.isReply())
                    .flatMap(message -> message.place().stream())
                    .distinct()
                    .toList();
            String statement = subject + ". The judge cannot trace its path, because it does not find every value in"
                    + " the recorded messages as a plain number.";
            return new Finding(Optional.empty(), statement, reads, List.of(), senders);
        }
        return finding(subject, hops(value, arrival.get()), arrival.get(), reads);
    }

    private List<Hop> hops(int value, int lastArrival) {
        List<Hop> hops = new ArrayList<>();
        int delivered = lastArrival;
        TracedMessage message = graph.messageOf(delivered).orElseThrow();
        while (!Endpoints.isClient(message.src())) {
            int held = spread.firstArrival(message.src(), value).orElseThrow();
            hops.addFirst(new Hop(held, message, delivered));
            delivered = held;
            message = graph.messageOf(delivered).orElseThrow();
        }
        return hops;
    }

    private Finding finding(String subject, List<Hop> hops, int arrival, List<Integer> reads) {
        long network = hops.stream()
                .mapToLong(hop -> within(hop.message().sent(), hop.delivered()))
                .sum();
        long held = hops.stream().mapToLong(this::heldNanos).sum();
        long hidden = Math.max(0, latency.missed().timeNanos() - clamped(arrival));
        List<Hop> byDelay = hops.stream()
                .sorted(Comparator.comparingLong(hop -> -heldNanos(hop)))
                .toList();
        List<String> parts = new ArrayList<>();
        List<Place> lines = new ArrayList<>();
        // Taking the remainder keeps rounding errors out of the sum.
        long networkMillis = latency.millis() - millis(held) - millis(hidden);
        if (networkMillis > 0 && !hops.isEmpty()) {
            parts.add(networkMillis + " ms in the network (" + route(hops) + ")");
        }
        if (held >= NOTICEABLE_NANOS) {
            parts.add(millis(held) + " ms waiting at nodes");
        }
        if (hidden >= NOTICEABLE_NANOS) {
            TracedTask receiver = graph.taskOf(arrival).orElseThrow();
            parts.add(millis(hidden) + " ms at " + receiver.node() + " after it had arrived there");
            lines.addAll(graph.trace().linesRun(receiver.number()));
            graph.messageOf(reads.getFirst())
                    .orElseThrow()
                    .replies()
                    .forEach(reply -> reply.place().ifPresent(lines::add));
        }
        boolean waitsMatter = held >= NOTICEABLE_NANOS && held * 4 > network;
        String statement = subject + ". Until then it spent " + Phrases.list(parts) + "."
                + (waitsMatter ? wait(byDelay.getFirst()) : "");
        for (Hop hop : byDelay) {
            hop.message().request().flatMap(TracedMessage::place).ifPresent(lines::add);
            lines.addAll(new SourceLines(graph).behind(hop.message()));
        }

        List<Integer> sends = byDelay.stream().map(hop -> hop.message().sent()).toList();
        int origin = hops.isEmpty() ? arrival : hops.getFirst().held();
        List<Integer> events =
                Stream.of(List.of(origin), reads, sends).flatMap(List::stream).toList();
        Optional<Cause> cause = Optional.of(Cause.SLOW_PATH).filter(_ -> hidden < network + held);
        return new Finding(cause, statement, events, sends, lines);
    }

    /** Says what a node was waiting for before it passed the value on. */
    private String wait(Hop hop) {
        TracedMessage message = hop.message();
        long total = graph.nanos(message.sent()) - graph.nanos(hop.held());
        String reason = message.request()
                .filter(request -> request.deliveries().getFirst().start() > hop.held())
                .map(request -> " until " + request.src() + " asked for it")
                .or(() -> message.sender().map(task -> reason(task, hop)))
                .orElse("");
        return " " + message.src() + " held it for " + Phrases.time(total) + " in all" + reason
                + message.place()
                        .map(place -> ", and sent it at " + graph.phrase(place))
                        .orElse("") + ".";
    }

    private String reason(TracedTask sender, Hop hop) {
        long replies = sender.sent().stream()
                .flatMap(request -> request.replies().stream())
                .flatMap(reply -> reply.deliveries().stream())
                .filter(reply -> reply.start() > hop.held()
                        && reply.start() < hop.message().sent())
                .count();
        if (replies > 0) {
            return ", during which it awaited " + (replies == 1 ? "a reply" : replies + " replies");
        }
        long started = graph.nanos(sender.start());
        boolean startedLate =
                started - graph.nanos(hop.held()) > graph.nanos(hop.message().sent()) - started;
        return startedLate && graph.event(sender.start()) instanceof Event.Woke ? " until a timer fired" : "";
    }

    private static String route(List<Hop> hops) {
        String first = hops.getFirst().message().src();
        List<String> rest = hops.stream().map(hop -> hop.message().dest()).toList();
        return hops.size() < MAX_ROUTE
                ? first + " → " + String.join(" → ", rest)
                : hops.size() + " hops from " + first + " to " + rest.getLast();
    }

    private long heldNanos(Hop hop) {
        return within(hop.held(), hop.message().sent());
    }

    /** Returns how much of the time between two events counts towards the latency. */
    private long within(int from, int to) {
        return clamped(to) - clamped(from);
    }

    private long clamped(int event) {
        return Math.max(
                latency.known().timeNanos(),
                Math.min(graph.nanos(event), latency.missed().timeNanos()));
    }

    private static long millis(long nanos) {
        return nanos / NOTICEABLE_NANOS;
    }
}
