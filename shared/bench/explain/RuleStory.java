package bench.explain;

import bench.explain.Explanation.Culprit;
import bench.explain.Explanation.Line;
import bench.explain.QuotedLines.Quote;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.pitfall.Pitfall;
import bench.steps.StepRule;
import bench.steps.Violation;
import bench.steps.Violation.Frame;
import bench.steps.Violation.Note;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sim.engine.Envelope;
import sim.event.Event;

/** Explains a broken step rule: what the step did, the rule, the code that ran, and then the steps that led there. */
record RuleStory(Violation violation, EventGraph graph, QuotedLines source, Optional<Pitfall> pitfall) {
    private static final int MAX_FRAMES = 2;
    private static final int MAX_LINES = 12;
    private static final long LATE_NANOS = 100_000_000;

    Explanation explanation(Diagnosis.Heading heading, FieldTable fields) {
        Note step = violation.story().getLast();
        List<Frame> frames = step.stack().stream()
                .filter(frame -> source.quote(frame.place()).isPresent())
                .limit(MAX_FRAMES)
                .toList();
        List<Quote> quotes = frames.reversed().stream()
                .flatMap(frame -> source.quote(frame.place()).stream())
                .distinct()
                .toList();
        String problem = violation.fact() + "\n" + violation.citation();
        List<Line> lines = lines();
        List<Culprit> culprits = Stream.of(lines.getLast())
                .filter(line -> line.event() != null)
                .map(line -> new Culprit(
                        graph.messageOf(line.event()).map(TracedMessage::number).orElse(null),
                        line.timeMs(),
                        line.who(),
                        line.what(),
                        line.event()))
                .toList();
        return new Explanation(
                heading.subject(),
                StepRule.ANOMALY,
                heading.seed(),
                heading.shrunk(),
                null,
                Timeline.around(lines.stream().map(this::marked).toList(), graph),
                problem,
                StepRule.ANOMALY,
                pitfall.map(found -> found.statement(graph) + "\n").orElse("") + problem + "\n"
                        + whereabouts(step, frames) + fields.text(FieldTable.MAX_ROWS),
                List.of(),
                culprits,
                quotes,
                null,
                heading.replay());
    }

    /** A step without an event of its own marks the first event at its time. */
    private Line marked(Line step) {
        if (step.isMarked()) {
            return step;
        }
        int event = graph.idsOf(Event.class)
                .filter(id -> graph.nanos(id) / 1e6 >= step.timeMs())
                .findFirst()
                .orElse(graph.size() - 1);
        return new Line(step.time(), step.timeMs(), step.who(), step.what(), step.note(), event);
    }

    private String whereabouts(Note step, List<Frame> frames) {
        String occasion = step.command()
                .map(command -> "While applying " + command)
                .or(() -> step.message().map(RuleStory::occasionOf))
                .orElse("After a timer");
        String calls = frames.reversed().stream()
                .map(frame -> frame.method().equals("new") ? "the constructor" : frame.method() + "()")
                .distinct()
                .collect(Collectors.joining(" > "));
        String place = frames.isEmpty()
                ? ""
                : ", in " + calls + " at line " + frames.getFirst().place().line();
        List<String> keepers = violation.rule().methods().stream()
                .filter(source::mentions)
                .map(method -> method + "()")
                .filter(method -> !calls.contains(method))
                .toList();
        String advice = keepers.isEmpty()
                ? ""
                : (frames.isEmpty() ? " Look at " : " Look also at ") + Phrases.list(keepers) + ".";
        return occasion + ": " + step.effect() + place + "." + advice;
    }

    private static String occasionOf(Envelope message) {
        String type = message.message().type();
        return type.equals("init") ? "While restarting" : "While handling " + type + " from " + message.src();
    }

    /** A message that a task handles gets one line, and each of the task's effects another. */
    private List<Line> lines() {
        List<Note> notes = violation.story();
        var lines = new ArrayList<Line>();
        for (int i = 0; i < notes.size(); i++) {
            Note note = notes.get(i);
            if (note.command().isPresent()) {
                Integer event =
                        note.message().map(request -> traced(request).sent()).orElse(null);
                String sender =
                        note.message().map(request -> " from " + request.src()).orElse("");
                lines.add(line(note.timeNanos(), note.actor(), note.command().get() + sender, note.effect(), event));
                continue;
            }
            if (note.message()
                            .filter(message -> !message.message().type().equals("init"))
                            .isPresent()
                    && !isContinuation(note, notes.subList(0, i))) {
                lines.add(messageLine(arrivalNanos(note), note.message().get()));
            }
            if (note.sent().isPresent()) {
                lines.add(messageLine(note.timeNanos(), note.sent().get()));
            } else if (!note.effect().isEmpty()) {
                addEffect(note, lines);
            }
        }
        lines.sort(Comparator.comparing(Line::timeMs));
        return lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size());
    }

    /** A duplicate has the same envelope as its original, but starts a task at another time. */
    private boolean isContinuation(Note note, List<Note> earlier) {
        return earlier.stream()
                .anyMatch(other -> other.message().equals(note.message())
                        && (arrivalNanos(other) == arrivalNanos(note)
                                || note.sent().isPresent()));
    }

    private void addEffect(Note note, List<Line> lines) {
        Line line = line(note.timeNanos(), note.actor(), note.effect(), "", changeOf(note));
        if (!lines.isEmpty() && note != violation.story().getLast()) {
            Line last = lines.getLast();
            if (last.who().equals(line.who()) && last.timeMs().equals(line.timeMs())) {
                lines.removeLast();
                line = line(note.timeNanos(), note.actor(), last.what() + ", " + note.effect(), "", last.event());
            }
        }
        lines.add(line);
    }

    /** Returns the trace's own event for an effect, so that a diagram can show it. */
    private Integer changeOf(Note note) {
        String field =
                note.effect().contains("store") ? "log.entries" : note.effect().split(" ")[0];
        return graph.idsOf(Event.Changed.class)
                .filter(id -> graph.event(id) instanceof Event.Changed change
                        && change.timeNanos() == note.timeNanos()
                        && change.node().equals(note.actor())
                        && change.field().endsWith(field))
                .boxed()
                .findFirst()
                .orElse(null);
    }

    private long arrivalNanos(Note note) {
        return traced(note.message().orElseThrow()).deliveries().stream()
                .mapToLong(task -> graph.event(task.start()).timeNanos())
                .filter(nanos -> nanos <= note.timeNanos())
                .max()
                .orElse(note.timeNanos());
    }

    private TracedMessage traced(Envelope envelope) {
        return graph.message((int) envelope.id());
    }

    private Line messageLine(long timeNanos, Envelope envelope) {
        TracedMessage message = traced(envelope);
        boolean isLate = timeNanos - graph.event(message.sent()).timeNanos() > LATE_NANOS;
        String remark = isLate ? "sent " + graph.when(message.sent()) : "";
        return line(timeNanos, message.route(), message.text(), remark, message.sent());
    }

    private Line line(long timeNanos, String who, String what, String remark, Integer event) {
        long nanos = timeNanos - graph.event(0).timeNanos() + graph.nanos(0);
        return new Line(nanos < 0 ? "at init" : Phrases.time(nanos), nanos / 1e6, who, what, remark, event);
    }
}
