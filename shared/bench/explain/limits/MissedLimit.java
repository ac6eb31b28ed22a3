package bench.explain.limits;

import bench.checker.Quantiles;
import bench.checker.set.SetAction;
import bench.checker.set.SetChecker;
import bench.checker.set.StableLatency;
import bench.explain.finding.Finding;
import bench.explain.finding.Overrun;
import bench.explain.graph.EventGraph;
import bench.history.History;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.MessageBudget;
import bench.run.Outcome;
import java.util.List;

/** Why a correct run sent too many messages or was too slow. A shrunk run would do neither, so none is made. */
public record MissedLimit(Overrun overrun, Finding finding) {
    public static boolean isLimit(String anomalyType) {
        return anomalyType.equals(Limits.TOO_MANY_MESSAGES) || anomalyType.equals(Limits.TOO_SLOW);
    }

    /** Explains a failure from the events of its own run. */
    public static MissedLimit of(Failure failure, EventGraph graph) {
        return of(failure, graph, true);
    }

    /** Explains a failure from the events of a sample. The table of costs is about the failed run all the same. */
    public static MissedLimit ofSample(Failure failure, EventGraph graph) {
        return of(failure, graph, false);
    }

    private static MissedLimit of(Failure failure, EventGraph graph, boolean isSameRun) {
        if (!isAboutMessages(failure)) {
            return ofLatency(failure, graph);
        }
        Outcome.Stats stats = failure.outcome().stats();
        long operations = Math.max(1, stats.invocations());
        // The final reads of all clients would be a large share of a sample's few operations.
        int tracedOperations =
                isSameRun ? graph.operations().size() : graph.mainRequests().size();
        var costs = new MessageCosts(graph, tracedOperations);
        var overrun = new Overrun(
                (double) stats.serverMessages() / operations,
                failure.trial().limits().serverMessagesPerOp(),
                MessageBudget.stopped(failure.outcome()) ? "per operation so far" : "per operation",
                costs.byType(stats.serverMessagesByType(), operations));
        boolean isWhole = isSameRun && graph.trace().isComplete();
        return new MissedLimit(overrun, costs.finding(isWhole ? "Of the" : "In a shorter sample with"));
    }

    public static boolean isAboutMessages(Failure failure) {
        return failure.outcome().gravest().type().equals(Limits.TOO_MANY_MESSAGES);
    }

    private static MissedLimit ofLatency(Failure failure, EventGraph graph) {
        Limits limits = failure.trial().limits();
        Quantiles measured = failure.outcome().opinion().findings().stableLatencyMillis();
        @SuppressWarnings("unchecked") // only the set checker measures a stable latency
        List<StableLatency> latencies = SetChecker.latencies((History<SetAction>) graph.history());
        if (limits.medianMillis() != null && measured.p50() >= limits.medianMillis()) {
            return new MissedLimit(
                    new Overrun(measured.p50(), limits.medianMillis(), "ms median", List.of()),
                    new CriticalPath(graph, latencies.get(latencies.size() / 2)).finding("the median"));
        }
        return new MissedLimit(
                new Overrun(measured.max(), limits.maxMillis(), "ms max", List.of()),
                new CriticalPath(graph, latencies.getLast()).finding("the slowest"));
    }
}
