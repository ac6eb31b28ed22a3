package bench.explain.waits;

import bench.checker.Anomaly;
import bench.checker.AnomalyTrait;
import bench.checker.Symptom;
import bench.explain.finding.Facts;
import bench.explain.finding.Finding;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.history.History;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Explains a cluster that has stopped making progress. Whatever its protocol, it either repeats itself or is silent, so
 * this starts from what the nodes do. The failed request only says when and where to look.
 */
public final class Stall {
    /** So many messages show what a flood consists of. */
    public static final int FLOOD_MESSAGES = 1_000;

    /** The period that is looked at. It has room for a slow election. */
    private static final long PERIOD_NANOS = 5_000_000_000L;

    private Stall() {}

    /** Returns the completed operation that shows a stall, or nothing if the anomaly is of another kind. */
    public static Optional<Operation<?>> witness(Anomaly anomaly, History<?> history) {
        if (!AnomalyTrait.STALL.appliesTo(anomaly.type())) {
            return Optional.empty();
        }
        List<Operation<?>> candidates = new ArrayList<>(history.operations());
        candidates.removeIf(each -> each.completion() == null || !shows(anomaly, each));
        // Later requests may only be queued behind the first one that hung.
        return candidates.stream()
                .filter(each -> each.completion().timeNanos() - each.startNanos() >= PERIOD_NANOS)
                .findFirst()
                .or(() -> candidates.reversed().stream().findFirst());
    }

    private static boolean shows(Anomaly anomaly, Operation<?> operation) {
        if (anomaly.symptom().orElse(null) instanceof Symptom.NeverOk kind) {
            return operation.invocation().f().equals(kind.operation());
        }
        List<Integer> lines = anomaly.evidence().lines();
        return lines.contains(operation.invocation().index())
                || lines.contains(operation.completion().index());
    }

    /** Returns the time on the history's clock from which the nodes' steps matter. */
    public static long startNanos(Operation<?> witness) {
        return Math.min(witness.startNanos(), witness.completion().timeNanos() - PERIOD_NANOS);
    }

    /** Returns nothing if the run shows neither a loop nor a silence. */
    public static Optional<Finding> analyse(FailedRun run) {
        EventGraph graph = run.graph();
        var facts = new Facts(graph);
        if (run.anomaly().has(Symptom.Flood.class)) {
            reportFlood(graph, facts);
        } else {
            StuckPeriod.of(run)
                    .filter(period -> !period.hasHandlerCrashed())
                    .ifPresent(period -> report(period, facts));
        }
        return facts.firstEvent().map(first -> facts.toFinding(List.of(first)));
    }

    private static void report(StuckPeriod period, Facts facts) {
        var silence = new Silence(period, facts);
        List<Cycle> cycles = Cycles.in(period);
        if (silence.isOf(period.nodes())) {
            silence.report(period.nodes());
        } else if (!cycles.isEmpty()) {
            reportLoop(cycles, period, facts);
        } else if (silence.isOfServer()) {
            silence.report(List.of(period.witness().server()));
        }
    }

    private static void reportLoop(List<Cycle> cycles, StuckPeriod period, Facts facts) {
        var report = new CycleReport(period.graph(), facts);
        TracedMessage repeated = cycles.getFirst().last().message();
        report.showTurn(cycles.getFirst());
        if (!period.isBackground(repeated) && period.hasHandlerFinished()) {
            Cycles.ofUnfinishedWork(period).ifPresent(report::showUnfinishedWork);
        }
        Optional<String> stoppedTimer = stoppedTimerBehind(repeated, period);
        stoppedTimer.ifPresent(facts::detail);
        if (stoppedTimer.isEmpty() && !period.isBackground(repeated)) {
            IdleTimer.rarest(period).ifPresent(report::showIdleTimer);
        }
        report.showOtherRefusals(cycles);
    }

    private static void reportFlood(EventGraph graph, Facts facts) {
        List<Cycle> cycles = Cycles.ofFlood(graph);
        boolean isRefused = !cycles.isEmpty() && cycles.getFirst().ending() == Exchange.Ending.REFUSED;
        Optional<ForwardingLoop> loop = isRefused ? Optional.empty() : ForwardingLoop.in(graph);
        if (loop.isPresent()) {
            loop.get().report(facts);
        } else if (!cycles.isEmpty()) {
            var report = new CycleReport(graph, facts);
            report.showTurn(cycles.getFirst());
            report.showOtherRefusals(cycles);
        }
    }

    /** Describes a timer that could have ended the loop. A leader cancels its timer for good reason, but a voter does not. */
    private static Optional<String> stoppedTimerBehind(TracedMessage repeated, StuckPeriod period) {
        return period.nodes().stream()
                .flatMap(node -> StoppedTimer.of(node, period).stream())
                .filter(timer -> !period.contains(timer.task().start()))
                .filter(timer -> timer.hasFired()
                        || !repeated.expectsReply() && timer.task().node().equals(repeated.dest()))
                .findFirst()
                .map(timer -> timer.sentence(period));
    }
}
