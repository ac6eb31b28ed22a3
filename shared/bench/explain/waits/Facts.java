package bench.explain.waits;

import bench.explain.finding.Cause;
import bench.explain.finding.Finding;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.trace.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the links of a chain, from the symptom to the origin. The origin ranks first in the finding. */
final class Facts {
    private static final int MAX_SENTENCES = 3;
    private static final int MAX_EVENTS = 8;
    private static final int MAX_QUOTE = 120;

    private final EventGraph graph;
    private final List<String> sentences = new ArrayList<>();
    private final List<Integer> events = new ArrayList<>();
    private final List<Integer> context = new ArrayList<>();
    private final List<Place> otherLines = new ArrayList<>();
    private Optional<Cause> cause = Optional.empty();

    Facts(EventGraph graph) {
        this.graph = graph;
    }

    /** Adds a link. Its sentence must make sense alone, because a long chain loses its middle. */
    void add(int event, String sentence) {
        events.add(event);
        sentences.add(sentence.endsWith(".") ? sentence : sentence + ".");
    }

    /** Adds an event that needs no sentence. Its line ranks after those of the links. */
    void show(int event) {
        context.add(event);
        graph.placeOf(event).ifPresent(otherLines::add);
    }

    void suspect(Collection<Place> lines) {
        otherLines.addAll(lines);
    }

    void conclude(Optional<Cause> pattern) {
        cause = pattern;
    }

    /** Returns nothing if the chain has no link. */
    Optional<Finding> finding() {
        if (events.isEmpty()) {
            return Optional.empty();
        }
        List<String> kept = new ArrayList<>(sentences);
        while (kept.size() > MAX_SENTENCES) {
            kept.remove(1);
        }
        List<Integer> shown = Stream.concat(events.reversed().stream(), context.stream())
                .distinct()
                .limit(MAX_EVENTS)
                .toList();
        Stream<Place> linkLines = events.reversed().stream().flatMap(event -> graph.placeOf(event).stream());
        List<Place> lines =
                Stream.concat(linkLines, otherLines.stream()).distinct().toList();
        return Optional.of(new Finding(cause, String.join(" ", kept), shown, List.of(events.getLast()), lines));
    }

    /** Returns {@code " at line 12"}, or nothing if the event has no source line. */
    String at(int event) {
        return graph.placeOf(event).map(place -> " at " + graph.phrase(place)).orElse("");
    }

    /** Returns the time between two events. The second may be the end of the graph. */
    String time(int from, int to) {
        return Phrases.time(graph.nanos(Math.min(to, graph.size() - 1)) - graph.nanos(from));
    }

    /** Returns {@code c3's `add`}. */
    static String name(TracedMessage message) {
        return message.src() + "'s " + type(message);
    }

    static String type(TracedMessage message) {
        return "`" + quote(message.type()) + "`";
    }

    /** Returns {@code n0's handler for c3's `add`}. */
    static String name(TracedTask task) {
        return task.message()
                .map(message -> task.node() + "'s handler for " + name(message))
                .orElse(task.node() + "'s background task");
    }

    /** Returns a message's type and payload. */
    static String content(TracedMessage message) {
        return "`" + quote(Phrases.message(message.body())) + "`";
    }

    /** Makes text that a node wrote fit into a sentence. */
    static String quote(String text) {
        return Phrases.abbreviate(text.replaceAll("[\\p{Cc}\\s]+", " ").strip(), MAX_QUOTE);
    }
}
