package bench.explain.finding;

import bench.explain.graph.EventGraph;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import sim.event.Place;

/** Builds a {@link Finding}. Events rank in the order in which they are added, except for links. */
public final class Facts {
    private static final int MAX_EVENTS = 8;
    private static final int MAX_LINKS = 3;

    private final EventGraph graph;
    private final List<String> sentences = new ArrayList<>();
    private final Set<String> observations = new HashSet<>();
    private final SequencedSet<Integer> events = new LinkedHashSet<>();
    private final SequencedSet<String> details = new LinkedHashSet<>();
    private Cause cause;
    private Advice advice;
    private DecidingSteps steps = DecidingSteps.NONE;
    private Optional<Place> suspect = Optional.empty();
    private boolean isDecided;
    private boolean showsDecision;

    public Facts(EventGraph graph) {
        this.graph = graph;
    }

    /** Adds a sentence, and a full stop if it has none. */
    public Facts say(String sentence) {
        sentences.add(sentence.endsWith(".") ? sentence : sentence + ".");
        return this;
    }

    /** Adds a sentence that sums up rows of the trace. It is left out once the step that decided is known. */
    public Facts observe(String sentence) {
        say(sentence);
        observations.add(sentences.getLast());
        return this;
    }

    /**
     * Adds a link of a chain that leads from the symptom to the origin, so the last link ranks first. Its sentence has
     * the event's line between {@code fact} and {@code rest}. It must make sense alone: a long chain loses its middle.
     */
    public Facts link(int event, String fact, String rest) {
        events.addFirst(event);
        if (sentences.size() == MAX_LINKS) {
            sentences.remove(1);
        }
        return say(fact + graph.where(event) + rest);
    }

    /** Adds a sentence about recorded steps, on a line of its own. The last ones are dropped if the screen is full. */
    public void detail(String sentence) {
        details.add("\n" + sentence + ".");
    }

    /** Adds the detail that names the step that decided, such as a branch that skipped a send. */
    public void decide(String sentence) {
        isDecided = true;
        detail(sentence);
    }

    /** Notes that the sentences so far show a decision, although no single one of them replaces the observations. */
    public void showsDecision() {
        showsDecision = true;
    }

    /**
     * Names the line with the mistake, unless one has been named. Only a race, a shared object, an omission and a stale
     * read show that. After any other finding, the nearest line is usually correct code.
     */
    public void blame(Optional<Place> line) {
        suspect = suspect.or(() -> line);
    }

    public void withdrawBlame() {
        suspect = Optional.empty();
    }

    public void decidedBy(DecidingSteps deciding) {
        steps = deciding;
    }

    public int detailCount() {
        return details.size();
    }

    public boolean hasSuspect() {
        return suspect.isPresent();
    }

    public boolean hasDetails() {
        return !details.isEmpty();
    }

    /** Replaces any earlier cause, and withdraws its advice. */
    public Facts because(Cause pattern) {
        cause = pattern;
        advice = null;
        return this;
    }

    public Facts advise(Advice repair) {
        advice = repair;
        return this;
    }

    public Facts adviseIf(boolean premise, Advice repair) {
        return premise ? advise(repair) : this;
    }

    public boolean isBecause(Cause pattern) {
        return cause == pattern;
    }

    /** Shows an event, unless it is part of the start-up. */
    public Facts show(int event) {
        if (graph.nanos(event) >= 0) {
            events.add(event);
        }
        return this;
    }

    /** Returns the event that ranks first so far. */
    public Optional<Integer> firstEvent() {
        return events.stream().findFirst();
    }

    private List<String> summary() {
        return sentences.stream()
                .filter(sentence -> !isDecided || !observations.contains(sentence))
                .toList();
    }

    public Finding toFinding(List<Integer> culprits) {
        String statement = String.join(" ", summary()) + String.join("", details);
        return new Finding(
                Optional.ofNullable(cause),
                Optional.ofNullable(advice),
                sentences.isEmpty() ? statement : statement.strip(),
                isDecided || showsDecision || cause != null && cause.isDecision(),
                events.stream().limit(MAX_EVENTS).toList(),
                culprits,
                suspect,
                steps);
    }
}
