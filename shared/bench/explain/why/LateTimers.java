package bench.explain.why;

import bench.explain.finding.Advice;
import bench.explain.finding.Cause;
import bench.explain.finding.Facts;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedTask;
import bench.slice.Step;
import bench.slice.Step.Kind;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import sim.event.Timer;
import text.Durations;

/** Finds a timer that could have sent a value, but had not fired when a read missed the value. */
record LateTimers(EventGraph graph, Predicate<TracedTask> hadValue, Facts facts) {
    /** A timer that is still pending matters only if no background task of the sender has looked at the value since. */
    boolean report(String sender, int after, int before) {
        long end = graph.event(before).timeNanos();
        Optional<Timer> pending = graph.trace().timers().stream()
                .filter(timer -> timer.node().equals(sender) && timer.event() < before && timer.dueNanos() > end)
                .filter(timer ->
                        timer.delay().toNanos() > (end - graph.event(after).timeNanos()) / 2)
                .filter(timer -> graph.tasks().stream()
                        .filter(task ->
                                task.node().equals(sender) && task.message().isEmpty())
                        .noneMatch(task -> task.start() > Math.max(after, timer.event()) && hadValue.test(task)))
                .filter(timer -> callOf(timer).filter(this::maySend).isPresent())
                .min(Comparator.comparing(Timer::dueNanos));
        pending.ifPresent(timer -> {
            Optional<Step> delay =
                    callOf(timer).flatMap(call -> delayOf(call, timer)).map(Step::origin);
            facts.decide(sender + " had set a timer of "
                    + Durations.rounded(timer.delay().toNanos())
                    + delay.map(step -> ", from " + StepWords.withValues(step) + new StepWords(graph).at(step))
                            .orElse("")
                    + ", which had not fired by the read " + graph.when(before));
            facts.because(Cause.LATE_TIMER).advise(Advice.SHORTEN_TIMER);
        });
        return pending.isPresent();
    }

    private Optional<Step> callOf(Timer timer) {
        return graph.recording().orElseThrow().steps().reversed().stream()
                .filter(step -> step.is(Kind.CALL)
                        && step.event() <= timer.event()
                        && (step.task() == 0 || step.node().equals(timer.node())))
                .filter(call -> timer.place().isEmpty() || timer.place().equals(call.place()))
                .filter(call -> delayOf(call, timer).isPresent())
                .findFirst();
    }

    private static Optional<Step> delayOf(Step call, Timer timer) {
        return call.operands().stream()
                .filter(operand ->
                        operand.scalar().equals(Optional.of(timer.delay().toString())))
                .findFirst();
    }

    /** Whether the call scheduled code that sends, or put a task to sleep that had the value. */
    private boolean maySend(Step call) {
        return call.operands()
                .getLast()
                .object()
                .map(task -> task.uses(Omission.SENDS))
                .orElseGet(() -> graph.task(call.task()).filter(hadValue).isPresent());
    }
}
