package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.finding.Finding;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedTask;
import bench.trace.Place;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Builds a {@link Finding}. Events and lines rank in the order in which they are added. */
final class Facts {
    private static final int MAX_EVENTS = 8;
    private static final int MAX_LINES = 12;
    private static final int LAST_LINES_OF_TASK = 4;

    private final EventGraph graph;
    private final List<String> sentences = new ArrayList<>();
    private final Set<Integer> events = new LinkedHashSet<>();
    private final Set<Place> lines = new LinkedHashSet<>();
    private Cause cause;

    Facts(EventGraph graph) {
        this.graph = graph;
    }

    /** Adds a sentence, given without its full stop. */
    Facts say(String sentence) {
        sentences.add(sentence + ".");
        return this;
    }

    Facts because(Cause pattern) {
        cause = pattern;
        return this;
    }

    /** Cites an event's line, and shows the event unless it is part of the start-up. */
    Facts show(int event) {
        if (event >= graph.operations().getFirst().invoked()) {
            events.add(event);
        }
        return cite(event);
    }

    Facts cite(int event) {
        graph.placeOf(event).ifPresent(lines::add);
        return this;
    }

    /** Cites the last lines that a task ran, the last one first. */
    Facts citeEndOf(TracedTask task) {
        graph.trace().linesRun(task.number()).reversed().stream()
                .limit(LAST_LINES_OF_TASK)
                .forEach(lines::add);
        return this;
    }

    private boolean isPlainDelivery(int event) {
        return graph.messageOf(event)
                .filter(message -> Endpoints.isNode(message.dest()) && !message.isReply())
                .filter(message -> message.drop().isEmpty() && message.fault().isEmpty())
                .isPresent();
    }

    /** The culprits are the first event, its reply if it is a read of a store, and the wrong reply to the client. */
    Finding toFinding(int wrongReply) {
        show(wrongReply);
        int first =
                events.stream().findFirst().filter(id -> !isPlainDelivery(id)).orElse(wrongReply);
        var culprits = new ArrayList<>(List.of(first, wrongReply));
        graph.messageOf(culprits.getFirst())
                .filter(message ->
                        Endpoints.isService(message.dest()) && message.type().equals("read"))
                .ifPresent(read -> read.replies().forEach(reply -> culprits.add(reply.sent())));
        return new Finding(
                Optional.ofNullable(cause),
                String.join(" ", sentences),
                events.stream().limit(MAX_EVENTS).toList(),
                culprits,
                lines.stream().limit(MAX_LINES).toList());
    }
}
