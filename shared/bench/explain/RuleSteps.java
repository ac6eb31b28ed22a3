package bench.explain;

import bench.explain.Explanation.Culprit;
import bench.explain.Explanation.Line;
import bench.explain.TraceRows.Row;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.steps.Violation.Note;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sim.engine.Envelope;
import sim.event.Event;
import text.Durations;

/** The steps that led to a broken rule. Each effect becomes a row, and each message a mark on the run's own row. */
final class RuleSteps {
    private static final int MAX_NOTES = 10;

    private final EventGraph graph;
    private final List<Note> notes;
    private final List<Row> effects = new ArrayList<>();

    /** The latest first. */
    private final List<Integer> marks = new ArrayList<>();

    RuleSteps(List<Note> story, EventGraph graph) {
        this.graph = graph;
        this.notes = story.subList(Math.max(0, story.size() - MAX_NOTES), story.size());
        int position = 0;
        for (Note note : notes) {
            Optional<Integer> arrival = arrivalOf(note);
            arrival.ifPresent(marks::addFirst);
            position = Math.max(position, positionOf(note, arrival));
            if (note.sent().isPresent()) {
                marks.addFirst(traced(note.sent().get()).sent());
            } else if (!note.effect().isEmpty() || note.command().isPresent()) {
                addEffect(note, position);
            }
        }
    }

    List<Line> trace() {
        return Timeline.around(effects, marks, graph);
    }

    /** Returns the step that broke the rule. */
    Culprit culprit() {
        Note last = notes.getLast();
        if (last.sent().isEmpty() && !effects.isEmpty()) {
            Line line = effects.getLast().line();
            return new Culprit(null, line.timeMs(), line.who(), line.what(), line.event());
        }
        TracedMessage message = traced(last.sent().or(last::message).orElseThrow());
        return new Culprit(
                message.number(), graph.nanos(message.sent()) / 1e6, message.route(), message.text(), message.sent());
    }

    /** Returns the arrival of the message that a task was handling. A copy has the same envelope as its original. */
    private Optional<Integer> arrivalOf(Note note) {
        return note.message().filter(message -> !message.message().type().equals("init")).stream()
                .flatMap(message -> traced(message).deliveries().reversed().stream())
                .map(TracedTask::start)
                .filter(start -> graph.event(start).timeNanos() <= note.timeNanos())
                .findFirst();
    }

    /** An effect stands after the arrival that caused it, or else after the first event of its instant. */
    private int positionOf(Note note, Optional<Integer> arrival) {
        return note.sent()
                .map(message -> traced(message).sent())
                .or(() -> arrival.filter(start -> graph.event(start).timeNanos() == note.timeNanos()))
                .or(() -> eventsAt(note)
                        .filter(id -> graph.taskOf(id).isPresent())
                        .findFirst())
                .orElse(graph.size() - 1);
    }

    private Stream<Integer> eventsAt(Note note) {
        return graph.idsOf(Event.class)
                .filter(id -> graph.event(id).timeNanos() == note.timeNanos())
                .boxed();
    }

    /** The effects of one task share a row, except for the one that broke the rule. */
    private void addEffect(Note note, int position) {
        String what = note.effect();
        String remark = "";
        if (note.command().isPresent()) {
            what = note.command().get()
                    + note.message().map(request -> " from " + request.src()).orElse("");
            remark = note.effect();
        } else if (note != notes.getLast() && continuesLastRow(note, position)) {
            what = effects.removeLast().line().what() + ", " + what;
        }
        long nanos = graph.nanos(position);
        String time = nanos < 0 ? "at init" : Durations.rounded(nanos);
        var line = new Line(
                time, nanos / 1e6, note.actor(), what, remark, changeOf(note).orElse(position));
        effects.add(new Row(line, List.of(), position, notes.reversed().indexOf(note)));
    }

    private boolean continuesLastRow(Note note, int position) {
        return !effects.isEmpty()
                && effects.getLast().position() == position
                && effects.getLast().line().who().equals(note.actor());
    }

    /** Returns the trace's own event for an effect, so that the report can show it. */
    private Optional<Integer> changeOf(Note note) {
        String field =
                note.effect().contains("store") ? "log.entries" : note.effect().split(" ")[0];
        return eventsAt(note)
                .filter(id -> graph.event(id) instanceof Event.Changed change
                        && change.node().equals(note.actor())
                        && change.field().endsWith(field))
                .findFirst();
    }

    private TracedMessage traced(Envelope envelope) {
        return graph.message((int) envelope.id());
    }
}
