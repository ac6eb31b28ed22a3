package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.finding.Finding;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedTask;
import bench.trace.Place;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedSet;

/** Builds a {@link Finding}. Events and lines rank in the order in which they are added. */
final class Facts {
    private static final int MAX_EVENTS = 8;
    private static final int MAX_LINES = 10;

    private final EventGraph graph;
    private final List<String> sentences = new ArrayList<>();
    private final SequencedSet<Integer> events = new LinkedHashSet<>();
    private final SequencedSet<Integer> culprits = new LinkedHashSet<>();
    private final SequencedSet<Place> lines = new LinkedHashSet<>();
    private Optional<Cause> cause = Optional.empty();

    Facts(EventGraph graph) {
        this.graph = graph;
    }

    Facts say(String format, Object... arguments) {
        sentences.add(String.format(Locale.ROOT, format, arguments));
        return this;
    }

    Facts because(Cause pattern) {
        cause = Optional.of(pattern);
        return this;
    }

    Facts withoutCause() {
        cause = Optional.empty();
        return this;
    }

    Optional<Cause> cause() {
        return cause;
    }

    /** Highlights an event, shows it in the timeline and cites its line. */
    Facts blame(int event) {
        culprits.add(event);
        return show(event);
    }

    /** Cites the line of an event, and shows it in the timeline unless it is only part of the nodes' start-up. */
    Facts show(int event) {
        if (culprits.contains(event)
                || event >= graph.operations().getFirst().invoked()
                || graph.placeOf(event).isEmpty()) {
            events.add(event);
        }
        return cite(event);
    }

    /** Cites the line of an event. */
    Facts cite(int event) {
        graph.placeOf(event).ifPresent(lines::add);
        return this;
    }

    /** Cites the last {@code count} lines that a task ran, the last one first. */
    Facts citeEndOf(TracedTask task, int count) {
        graph.trace().linesRun(task.number()).reversed().stream().limit(count).forEach(lines::add);
        return this;
    }

    /** Adds other facts. Their lines alternate with these, and their cause counts only if these have none. */
    Facts and(Facts other) {
        sentences.addAll(other.sentences);
        events.addAll(other.events);
        culprits.addAll(other.culprits);
        cause = cause.or(() -> other.cause);
        List<Place> own = List.copyOf(lines);
        List<Place> theirs = List.copyOf(other.lines);
        lines.clear();
        for (int i = 0; i < Math.max(own.size(), theirs.size()); i++) {
            own.stream().skip(i).limit(1).forEach(lines::add);
            theirs.stream().skip(i).limit(1).forEach(lines::add);
        }
        return this;
    }

    /** Adds the reason behind these facts, if there is one. Its cause replaces theirs. */
    Facts refinedBy(Optional<Facts> reason) {
        reason.ifPresent(other -> {
            and(other);
            cause = other.cause;
        });
        return this;
    }

    Finding toFinding() {
        return new Finding(
                cause,
                String.join(" ", sentences),
                events.stream().limit(MAX_EVENTS).toList(),
                culprits.isEmpty() ? events.stream().limit(1).toList() : List.copyOf(culprits),
                lines.stream().limit(MAX_LINES).toList());
    }
}
