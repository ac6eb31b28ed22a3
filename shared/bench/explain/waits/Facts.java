package bench.explain.waits;

import bench.explain.finding.Cause;
import bench.explain.finding.Finding;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.trace.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the links of a chain, from the symptom to the origin. The origin ranks first in the finding. */
final class Facts {
    private static final int MAX_SENTENCES = 3;
    private static final int MAX_QUOTE = 120;

    private final EventGraph graph;
    private final List<String> sentences = new ArrayList<>();
    private final List<Integer> links = new ArrayList<>();
    private final List<Integer> context = new ArrayList<>();
    private final List<Place> otherLines = new ArrayList<>();
    private Optional<Cause> cause = Optional.empty();

    Facts(EventGraph graph) {
        this.graph = graph;
    }

    /** Adds a link, with its line and then {@code rest}. It must make sense alone: a long chain loses its middle. */
    void add(int event, String fact, String rest) {
        String at =
                graph.placeOf(event).map(line -> " at " + graph.phrase(line)).orElse("");
        links.add(event);
        sentences.add(fact + at + rest + (rest.endsWith(".") ? "" : "."));
        if (sentences.size() > MAX_SENTENCES) {
            sentences.remove(1);
        }
    }

    /** Adds an event that needs no sentence. Its line ranks after those of the links. */
    void show(int event) {
        context.add(event);
        graph.placeOf(event).ifPresent(otherLines::add);
    }

    void suspect(List<Place> lines) {
        otherLines.addAll(lines);
    }

    void conclude(Cause pattern) {
        cause = Optional.of(pattern);
    }

    /** Returns nothing if the chain has no link. */
    Optional<Finding> finding() {
        if (links.isEmpty()) {
            return Optional.empty();
        }
        var events = Stream.concat(links.reversed().stream(), context.stream()).toList();
        var linkLines = links.reversed().stream().flatMap(event -> graph.placeOf(event).stream());
        var lines = Stream.concat(linkLines, otherLines.stream()).distinct().toList();
        return Optional.of(new Finding(cause, String.join(" ", sentences), events, List.of(links.getLast()), lines));
    }

    /** Returns {@code c3's `add`}. */
    static String name(TracedMessage message) {
        return message.src() + "'s `" + quote(message.type()) + "`";
    }

    /** Returns {@code n0's handler for c3's `add`}. */
    static String name(TracedTask task) {
        var handler = task.message().map(message -> "handler for " + name(message));
        return task.node() + "'s " + handler.orElse("background task");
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
