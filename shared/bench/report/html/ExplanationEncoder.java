package bench.report.html;

import static bench.report.html.RunData.NONE;

import bench.explain.Explanation;
import bench.report.html.RunData.Kind;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Ties an explanation to the events of the report. */
final class ExplanationEncoder {
    private static final double MICROS_PER_MILLI = 1_000;

    private final EventEncoder events;

    ExplanationEncoder(EventEncoder events) {
        this.events = events;
    }

    RunData.Diagnosis encode(Explanation explanation) {
        List<RunData.Moment> timeline = explanation.events().stream()
                .map(line -> new RunData.Moment(line.time(), line.who(), line.what(), line.note(), eventOf(line)))
                .toList();
        List<Integer> culprits = explanation.culprits().stream()
                .map(this::eventOf)
                .filter(event -> event != NONE)
                .distinct()
                .toList();
        List<RunData.SourceLine> lines = explanation.lines().stream().map(place -> new RunData.SourceLine(place.file(), place.line())).toList();
        return new RunData.Diagnosis(
                explanation.why(), explanation.experiments(), explanation.advice(), timeline, culprits, lines, costs(explanation));
    }

    private static List<RunData.Cost> costs(Explanation explanation) {
        if (explanation.overrun() == null) {
            return List.of();
        }
        return explanation.overrun().costs().stream()
                .map(cost -> new RunData.Cost(
                        cost.type(), cost.msgsPerOp(), cost.place() == null ? "" : cost.place().toString()))
                .toList();
    }

    private int eventOf(Explanation.Culprit culprit) {
        if (culprit.message() != null) {
            return first(step -> step.kind() == Kind.SEND && step.subject() == culprit.message());
        }
        return first(step -> step.kind() == Kind.CHANGE
                && isAt(step, culprit.timeMs())
                && actor(step).equals(culprit.who()));
    }

    /** Several events can share a time, so this prefers the one with the line's actor. */
    private int eventOf(Explanation.Line line) {
        if (line.timeMs() == null) {
            return NONE;
        }
        int ofActor = first(step -> isAt(step, line.timeMs()) && actor(step).equals(line.who()));
        return ofActor != NONE ? ofActor : first(step -> isAt(step, line.timeMs()));
    }

    private static boolean isAt(RunData.Step step, double millis) {
        return Math.abs(step.time() - millis * MICROS_PER_MILLI) <= 1;
    }

    /** Names the actor as a timeline does: {@code n1 -> n0} for a message, and nothing for a fault. */
    private String actor(RunData.Step step) {
        if (step.kind() == Kind.SEND) {
            RunData.Message message = events.messages().get(step.subject());
            return name(message.from()) + " -> " + name(message.to());
        }
        return step.endpoint() == NONE ? "" : name(step.endpoint());
    }

    private String name(int endpoint) {
        return events.endpoints().get(endpoint).name();
    }

    private int first(Predicate<RunData.Step> condition) {
        List<RunData.Step> steps = events.steps();
        return IntStream.range(0, steps.size())
                .filter(index -> condition.test(steps.get(index)))
                .findFirst()
                .orElse(NONE);
    }
}
