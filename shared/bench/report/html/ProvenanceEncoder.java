package bench.report.html;

import static bench.report.html.RunData.NONE;

import bench.explain.Explanation;
import bench.explain.graph.Phrases;
import bench.slice.Location;
import bench.slice.Recording;
import bench.slice.Step;
import bench.slice.Step.Kind;
import bench.slice.StepText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.event.Event;

/** Chooses the recorded steps that a report embeds, and leaves out those that only hand a value on within a line. */
final class ProvenanceEncoder {
    /** This many take about 2 MB. */
    private static final int MAX_STEPS = 30_000;

    private static final int MAX_LINKS = 50;
    private static final int MAX_TEXT = 200;

    private final Recording recording;
    private final List<Event> trace;
    private final EventEncoder events;
    private final Pool<String> texts;
    private final Map<Step, Integer> indexes = new HashMap<>();
    private final Deque<Step> pending = new ArrayDeque<>();
    private final List<Provenance.Entry> entries = new ArrayList<>();

    ProvenanceEncoder(Recording recording, List<Event> trace, EventEncoder events, Pool<String> texts) {
        this.recording = recording;
        this.trace = trace;
        this.events = events;
        this.texts = texts;
    }

    /** If not all steps fit, those behind the culprits come first, and then those behind the latest events. */
    Provenance encode(List<Explanation.Culprit> culprits) {
        culprits.forEach(culprit -> recording.stepAt(culprit.event()).ifPresent(this::indexOf));
        var bodies = new TreeMap<Integer, Integer>();
        var writes = new ArrayList<Provenance.FieldWrite>();
        for (int id = trace.size() - 1; id >= 0; id--) {
            if (trace.get(id) instanceof Event.Sent sent) {
                bodies.put(
                        sent.message(), recording.stepAt(id).map(this::include).orElse(NONE));
            } else if (trace.get(id) instanceof Event.Changed changed) {
                writes.add(new Provenance.FieldWrite(
                        changed.node(),
                        changed.field(),
                        events.stepOf(id),
                        recording.stepAt(id).map(this::include).orElse(NONE)));
            }
        }
        for (Step step : recording.steps()) {
            if (step.isChange() && step.touchesState()) {
                Location location = step.location().orElseThrow();
                if (location.owner().isStore()) {
                    // The store changes just before it replies.
                    writes.add(new Provenance.FieldWrite(
                            location.owner().name(), location.key(), eventOf(step) - 1, include(step)));
                } else if (step.task() == 0) {
                    writes.add(new Provenance.FieldWrite("", location.name(), NONE, include(step)));
                }
            }
        }
        return new Provenance(entries, bodies, writes);
    }

    private int include(Step step) {
        int index = indexOf(step);
        while (!pending.isEmpty()) {
            entries.add(entry(pending.remove()));
        }
        return index;
    }

    private int indexOf(Step step) {
        if (!indexes.containsKey(step) && indexes.size() < MAX_STEPS) {
            indexes.put(step, indexes.size());
            pending.add(step);
        }
        return indexes.getOrDefault(step, NONE);
    }

    private Provenance.Entry entry(Step step) {
        String label = step.isChange() && step.location().isPresent()
                ? step.location().get().name()
                : StepText.expression(step);
        Step valued = step.is(Kind.REMOVAL) ? step.replaced().orElseThrow() : step;
        Stream<Step> source = Stream.iterate(
                        step.source(),
                        Optional::isPresent,
                        each -> each.orElseThrow().source())
                .map(Optional::orElseThrow)
                .filter(copy -> copy.source().isEmpty()
                        || copy.isChange()
                        || copy.is(Kind.SENT)
                        || copy.touchesState()
                        || copy.is(Kind.RETURN)
                        || !copy.inputs().isEmpty() && copy.is(Kind.RESULT)
                        || copy.operands().size() > 1);
        Stream<Step> control = Stream.iterate(
                        step.control(),
                        Optional::isPresent,
                        each -> each.orElseThrow().control())
                .map(Optional::orElseThrow)
                .filter(each -> each.is(Kind.BRANCH) || each.is(Kind.SENT) || each.is(Kind.EXCEPTION));
        return new Provenance.Entry(
                step.kind().name(),
                text(label),
                valued.hasData() ? text(StepText.value(valued)) : NONE,
                step.node(),
                events.place(step.place()),
                eventOf(step),
                links(source.limit(1)),
                links(operands(step)),
                links(parts(step).stream()),
                links(control.limit(1)));
    }

    /** A call or a stream stands for its own operands. */
    private static Stream<Step> operands(Step step) {
        Stream<Step> inputs = step.is(Kind.SENT) && step.source().isPresent() ? Stream.empty() : step.inputs().stream();
        return Stream.concat(step.operands().stream(), inputs)
                .filter(operand -> !operand.is(Kind.CONSTANT) && !step.source().equals(Optional.of(operand)))
                .flatMap(operand -> operand.hasData() || operand.is(Kind.EXCEPTION) || operand.is(Kind.RESULT)
                        ? Stream.of(operand)
                        : operands(operand));
    }

    /** An addition to a collection links to the earlier elements, so that each value of a field can be reached. */
    private static List<Step> parts(Step step) {
        return step.location()
                .filter(location -> step.isChange() && location.key() == null)
                .map(location -> Stream.concat(
                                step.parts().stream(),
                                location.owner().partsAfter(step).reversed().stream()
                                        .filter(part -> part != step))
                        .toList())
                .orElse(step.hasData() ? step.parts() : List.of());
    }

    private List<Integer> links(Stream<Step> steps) {
        return steps.distinct().limit(MAX_LINKS).map(this::indexOf).toList();
    }

    private int text(String text) {
        return texts.add(Phrases.abbreviate(text, MAX_TEXT));
    }

    private int eventOf(Step step) {
        return IntStream.iterate(step.event(), id -> id >= 0, id -> id - 1)
                .map(events::stepOf)
                .filter(shown -> shown != NONE)
                .findFirst()
                .orElse(NONE);
    }
}
