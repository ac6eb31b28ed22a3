package bench.explain.finding;

import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedTask;
import bench.slice.Fork;
import bench.slice.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.Stream;
import sim.event.Place;

/** Builds a {@link Finding}. Events and lines rank in the order in which they are added, except for links. */
public final class Facts {
    private static final int MAX_EVENTS = 8;
    private static final int MAX_LINES = 12;
    private static final int MAX_LINKS = 3;
    private static final int LEADING_STEPS = 3;
    private static final int LAST_LINES_OF_TASK = 4;

    private final EventGraph graph;
    private final List<String> sentences = new ArrayList<>();
    private final SequencedSet<Integer> events = new LinkedHashSet<>();
    private final SequencedSet<Place> lines = new LinkedHashSet<>();
    private final SequencedSet<String> details = new LinkedHashSet<>();
    private final SequencedSet<Place> linesOfSteps = new LinkedHashSet<>();
    private Cause cause;

    public Facts(EventGraph graph) {
        this.graph = graph;
    }

    /** Adds a sentence, and a full stop if it has none. */
    public Facts say(String sentence) {
        sentences.add(sentence.endsWith(".") ? sentence : sentence + ".");
        return this;
    }

    /**
     * Adds a link of a chain that leads from the symptom to the origin, so the last link ranks first. Its sentence has
     * the event's line between {@code fact} and {@code rest}. It must make sense alone: a long chain loses its middle.
     */
    public Facts link(int event, String fact, String rest) {
        events.addFirst(event);
        graph.placeOf(event).ifPresent(lines::addFirst);
        if (sentences.size() == MAX_LINKS) {
            sentences.remove(1);
        }
        return say(fact + graph.where(event) + rest);
    }

    /** Adds a sentence about recorded steps, on a line of its own. The last ones are dropped if the screen is full. */
    public void detail(String sentence, List<Step> steps) {
        details.add("\n" + sentence + ".");
        // What is wrong with a loop is usually in its bounds, which later sentences explain.
        steps.forEach(step -> step.place()
                .ifPresent(step.fork().filter(Fork::controlsLoop).isPresent() ? lines::addFirst : linesOfSteps::add));
    }

    public boolean hasDetails() {
        return !details.isEmpty();
    }

    public void citeFirst(List<Step> steps) {
        steps.reversed().forEach(step -> step.place().ifPresent(linesOfSteps::addFirst));
    }

    public Facts because(Cause pattern) {
        cause = pattern;
        return this;
    }

    /** Cites an event's line, and shows the event unless it is part of the start-up. */
    public Facts show(int event) {
        if (graph.nanos(event) >= 0) {
            events.add(event);
        }
        return cite(event);
    }

    public Facts cite(int event) {
        graph.placeOf(event).ifPresent(lines::add);
        return this;
    }

    public void cite(List<Place> places) {
        lines.addAll(places);
    }

    public void citeAllOf(TracedTask task) {
        cite(graph.trace().linesRun(task.number()));
    }

    /** Cites the last lines that a task ran, the last one first. */
    public void citeEndOf(TracedTask task) {
        graph.trace().linesRun(task.number()).reversed().stream()
                .limit(LAST_LINES_OF_TASK)
                .forEach(lines::add);
    }

    /** Returns the event that ranks first so far. */
    public Optional<Integer> firstEvent() {
        return events.stream().findFirst();
    }

    public Finding toFinding(List<Integer> culprits) {
        return new Finding(
                Optional.ofNullable(cause),
                (String.join(" ", sentences) + String.join("", details)).strip(),
                events.stream().limit(MAX_EVENTS).toList(),
                culprits,
                Stream.of(
                                linesOfSteps.stream().limit(LEADING_STEPS),
                                lines.stream().limit(2),
                                linesOfSteps.stream(),
                                lines.stream())
                        .flatMap(places -> places)
                        .distinct()
                        .limit(MAX_LINES)
                        .toList());
    }
}
