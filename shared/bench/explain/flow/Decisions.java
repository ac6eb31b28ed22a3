package bench.explain.flow;

import bench.explain.finding.Cause;
import bench.explain.finding.Facts;
import bench.explain.flow.Memory.Cell;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sim.event.Decision;
import sim.event.Timer;
import sim.runtime.Probes.Action;

/** Finds what kept a value from going further: a branch that skipped a store or a send, or a timer that was not due. */
record Decisions(Memory memory, Value value, ForwardSlice trail, Facts facts) {
    private record Taken(TracedTask task, Decision decision) {}

    /** Reports the branch at which a node skipped a store after the value's {@code first} arrival. */
    void notStored(TracedTask first) {
        Optional<TracedTask> requester =
                first.message().flatMap(TracedMessage::request).flatMap(TracedMessage::sender);
        report(takenBy(Stream.of(requester.orElse(first)))
                .filter(taken -> taken.decision().action() == Action.STORE
                        && taken.decision().event() > first.start()));
    }

    /** Reports the branch at which a reply went on to other items, right after it had found {@code key} empty. */
    void notReturned(BackwardSlice read, Cell key) {
        int time = read.timeOfRead(key);
        int nextCall = read.calls().stream()
                .mapToInt(TracedMessage::sent)
                .filter(sent -> sent > time)
                .min()
                .orElse(read.end());
        if (read.storeReads().stream()
                .anyMatch(each -> each.cell().equals(key) && each.returned().isMissingNode())) {
            report(takenBy(read.tasks().stream())
                    .filter(taken ->
                            time < taken.decision().event() && taken.decision().event() <= nextCall)
                    .filter(taken -> taken.decision().action() == Action.STORE && ranAnotherTime(taken)));
        }
    }

    /**
     * Reports why {@code sender} did not send the value to {@code target} between two events.
     *
     * @return whether it found a branch or a timer
     */
    boolean notSent(String sender, String target, int after, int before) {
        List<TracedTask> arrivals = trail.arrivalsAt(sender).stream().limit(1).toList();
        List<TracedTask> tasks = memory.graph().tasks().stream()
                .filter(task -> task.node().equals(sender))
                .filter(task -> arrivals.contains(task) || task.message().isEmpty() && readsValue(task))
                .toList();
        return report(takenBy(tasks.stream())
                        .filter(taken -> after < taken.decision().event()
                                && taken.decision().event() < before)
                        .filter(taken -> taken.decision().action() == Action.SEND || skipsOutbox(taken, arrivals))
                        .filter(taken -> !isAboutAnotherNode(taken, target))
                        .filter(taken -> mentionsValue(taken) || !wasMadeUpFor(taken)))
                || reportTimer(sender, after, before);
    }

    private Stream<Taken> takenBy(Stream<TracedTask> tasks) {
        return tasks.flatMap(task ->
                memory.graph().trace().decisions(task.number()).stream().map(decision -> new Taken(task, decision)));
    }

    /** The handler that received the value tested it, and then did not put it somewhere. */
    private boolean skipsOutbox(Taken taken, List<TracedTask> arrivals) {
        return arrivals.contains(taken.task()) && mentionsValue(taken);
    }

    private boolean readsValue(TracedTask task) {
        Set<String> fields = memory.graph().trace().fieldsSeen().getOrDefault(task.number(), Set.of());
        return trail.holdingsAt(task.node()).stream()
                .anyMatch(holding -> fields.containsAll(holding.cell().fields()));
    }

    private boolean ranAnotherTime(Taken taken) {
        Decision decision = taken.decision();
        return !decision.skippedPlace().equals(decision.place())
                && memory.graph().trace().linesRun(taken.task().number()).contains(decision.skippedPlace());
    }

    /** Whether a later task of the node ran the line that was skipped, so that the branch only delayed it. */
    private boolean wasMadeUpFor(Taken taken) {
        Decision decision = taken.decision();
        EventGraph graph = memory.graph();
        return !decision.skippedPlace().equals(decision.place())
                && graph.tasks().stream()
                        .filter(task -> task.node().equals(taken.task().node()) && task.start() > decision.event())
                        .anyMatch(task -> graph.trace().linesRun(task.number()).contains(decision.skippedPlace()));
    }

    private boolean mentionsValue(Taken taken) {
        Cell nameless = new Cell(taken.task().node(), "");
        return taken.decision().operands().stream()
                .anyMatch(operand -> value.countIn(nameless, memory.json(operand)) > 0);
    }

    private static boolean isAboutAnotherNode(Taken taken, String target) {
        List<String> operands = taken.decision().operands();
        return !operands.contains(target)
                && operands.stream()
                        .anyMatch(operand -> operand.matches("n\\d+")
                                && !operand.equals(taken.task().node()));
    }

    /** Prefers a branch that tested the value, then one in a handler, and then the last. */
    private boolean report(Stream<Taken> candidates) {
        Optional<Taken> best = candidates.max(Comparator.comparing(this::mentionsValue)
                .thenComparing(taken -> taken.task().message().isPresent())
                .thenComparing(taken -> taken.decision().event()));
        best.ifPresent(taken -> {
            EventGraph graph = memory.graph();
            Decision decision = taken.decision();
            Object[] operands = decision.operands().stream()
                    .map(operand -> Memory.content(memory.json(operand)))
                    .toArray();
            String elsewhere =
                    decision.skippedPlace().equals(decision.place()) ? "" : graph.where(decision.skippedPlace());
            facts.say(taken.task().node() + " skipped " + decision.skipped() + elsewhere + " because `"
                    + decision.condition().formatted(operands) + "` was " + decision.held()
                    + graph.where(decision.place()));
            facts.cite(List.of(decision.place()));
            facts.cite(taken.task().lastPlace().stream().toList()); // It may acknowledge what it has skipped.
            facts.cite(List.of(decision.skippedPlace()));
        });
        return best.isPresent();
    }

    /** A timer that is still pending matters only if no background task of the sender has looked at the value since. */
    private boolean reportTimer(String sender, int after, int before) {
        EventGraph graph = memory.graph();
        long end = graph.event(before).timeNanos();
        Optional<Timer> pending = graph.trace().timers().stream()
                .filter(timer -> timer.node().equals(sender) && timer.event() < before && timer.dueNanos() > end)
                .filter(timer -> graph.tasks().stream()
                        .filter(task ->
                                task.node().equals(sender) && task.message().isEmpty())
                        .noneMatch(task -> task.start() > Math.max(after, timer.event()) && readsValue(task)))
                .filter(timer ->
                        timer.delay().toNanos() > (end - graph.event(after).timeNanos()) / 2)
                .min(Comparator.comparing(Timer::dueNanos));
        pending.ifPresent(timer -> {
            facts.say(
                    sender + " had set a timer of " + Phrases.time(timer.delay().toNanos())
                            + timer.place().map(graph::where).orElse("") + ", which had not fired by the read "
                            + graph.when(before));
            facts.because(Cause.LATE_TIMER).cite(timer.place().stream().toList());
        });
        return pending.isPresent();
    }
}
