package bench.explain.why;

import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import bench.slice.Slice;
import bench.slice.Step;
import bench.slice.Step.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.event.Event;
import sim.event.Place;

/** Reads from a recording why a turn of a loop achieved nothing. It knows only the node's own code. */
public final class Reasons {
    private static final int MAX_CALLERS = 2;

    /**
     * @param clause continues a sentence
     * @param code the condition without its values, which is the same in every turn
     */
    public record Reason(String clause, String code) {}

    private final EventGraph graph;
    private final StepWords words;

    public Reasons(EventGraph graph) {
        this.graph = graph;
        this.words = new StepWords(graph);
    }

    /** Returns the line that sent a message. For an error, that is the line that threw it. */
    public Optional<Place> placeOf(TracedMessage message) {
        return thrownFor(message).flatMap(Step::place).or(message::place);
    }

    /** Returns {@code ", called from line 54"} with the node's own calls that led to an event, or else an empty text. */
    public String callersOf(int event) {
        Optional<TracedTask> task = graph.taskOf(event);
        // Given code may hand a request to a task of its own, while the node's call waits.
        List<String> lines = Stream.concat(task.stream(), task.flatMap(TracedTask::parent).stream())
                .flatMap(each -> stepsOf(each).reversed().stream())
                .filter(step -> step.event() < event)
                .limit(1)
                .filter(step -> step.is(Kind.CALL))
                .flatMap(call -> Stream.concat(Stream.of(call), Condition.controls(call)))
                .filter(step -> step.is(Kind.CALL) && !step.place().equals(graph.placeOf(event)))
                .flatMap(call -> call.place().stream())
                .distinct()
                .limit(MAX_CALLERS)
                .map(graph::name)
                .toList();
        return lines.isEmpty() ? "" : ", called from " + String.join(" via ", lines.reversed());
    }

    /** Returns the condition behind an error, or behind a field that is false. */
    public Optional<Reason> forRefusal(TracedMessage response) {
        Optional<Step> decision = response.isError() ? thrownFor(response) : falseValueFor(response);
        return decision.flatMap(Condition::guardOf).map(branch -> reason("", branch));
    }

    /** Returns a handler's last branch, if only the way that it did not take sends a message. */
    public Optional<Reason> forNotReplying(TracedTask handler) {
        return stepsOf(handler).reversed().stream()
                .filter(step -> step.is(Kind.BRANCH))
                .findFirst()
                .flatMap(branch -> Omission.atBranch(branch, graph.recording().orElseThrow()::sends))
                .filter(omission -> !omission.endsLoop())
                .map(this::reason);
    }

    /** Returns each branch at which a task skipped a change or a message. */
    public List<Reason> forSkipping(TracedTask task) {
        return stepsOf(task).reversed().stream()
                .flatMap(step -> Omission.atBranch(step, Omission.STORES.or(Omission.SENDS)).stream())
                .map(this::reason)
                .toList();
    }

    /** Finds a write that gives a field the value that went into a message. As it changes nothing, no table shows it. */
    public Optional<String> forSendingTheSame(TracedTask task, TracedMessage message) {
        List<Step> inputs =
                Slice.withinTask(graph.stepAt(message.sent()).map(Step::parts).orElse(List.of()));
        return stepsOf(task).reversed().stream()
                .filter(write -> write.is(Kind.WRITE)
                        && write.scalar().isPresent()
                        && write.location().isPresent())
                .filter(write -> inputs.stream()
                        .anyMatch(read -> read.location().equals(write.location())
                                && read.scalar().equals(write.scalar())))
                .findFirst()
                .map(write -> " sets " + StepWords.target(write) + " to " + StepWords.value(write) + " again"
                        + words.at(write));
    }

    /** Returns the {@code throw} statement whose exception has the error's text. */
    private Optional<Step> thrownFor(TracedMessage error) {
        Optional<String> text = error.body().path("text").stringValueOpt();
        return stepsBefore(error)
                .filter(step -> error.isError()
                        && step.is(Kind.EXCEPTION)
                        && step.source().isPresent())
                .filter(exception -> exception.origin().operands().stream()
                        .anyMatch(operand -> operand.scalar().equals(text)))
                .findFirst();
    }

    /** If given code has sent the response, the value is what one of the node's own methods returned to it. */
    private Optional<Step> falseValueFor(TracedMessage response) {
        Stream<Step> fields = graph.stepAt(response.sent()).stream().flatMap(body -> body.parts().stream());
        List<Step> results =
                stepsBefore(response).filter(step -> step.is(Kind.RETURN)).toList();
        return Stream.of(
                        fields,
                        results.stream().flatMap(result -> result.parts().stream()),
                        results.stream().limit(1))
                .flatMap(values -> values)
                .filter(value -> value.scalar().equals(Optional.of("false")))
                .map(Step::origin)
                .filter(origin -> origin.is(Kind.CONSTANT))
                .findFirst();
    }

    /** Returns the steps of a message's sender, and then of the task that woke it, such as one that applied a command. */
    private Stream<Step> stepsBefore(TracedMessage message) {
        Stream<TracedTask> wakers = IntStream.iterate(
                        message.sent(), id -> id >= 0 && graph.nanos(id) == graph.nanos(message.sent()), id -> id - 1)
                .filter(id -> graph.event(id) instanceof Event.Signalled signal
                        && graph.task(signal.waiter()).equals(message.sender()))
                .boxed()
                .flatMap(id -> graph.taskOf(id).stream());
        return Stream.concat(message.sender().stream(), wakers)
                .flatMap(task -> stepsOf(task).reversed().stream())
                .filter(step -> step.event() < message.sent());
    }

    private Reason reason(Omission omission) {
        return reason(" skips " + Words.quote(omission.skipped().orElseThrow().name()), omission.step());
    }

    private Reason reason(String effect, Step branch) {
        Condition condition = Condition.of(branch);
        return new Reason(
                effect + ", because " + condition.text(words),
                StepWords.code(condition.tests().getLast()));
    }

    private List<Step> stepsOf(TracedTask task) {
        return graph.recording()
                .map(recording -> recording.ownStepsOf(task.number()))
                .orElse(List.of());
    }
}
