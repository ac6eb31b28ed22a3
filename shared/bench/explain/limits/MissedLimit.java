package bench.explain.limits;

import bench.checker.Quantiles;
import bench.checker.set.SetAction;
import bench.checker.set.SetChecker;
import bench.checker.set.StableLatency;
import bench.explain.experiment.Replays;
import bench.explain.finding.Finding;
import bench.explain.finding.Overrun;
import bench.explain.graph.EventGraph;
import bench.history.History;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Trial;
import bench.workload.Options;
import java.time.Duration;
import java.util.List;

/** Why a correct run sent too many messages or was too slow. A shrunk run would do neither, so none is made. */
public record MissedLimit(Overrun overrun, Finding finding) {
    /** Tracing more messages than this takes more than a few seconds. */
    private static final long MAX_TRACED_MESSAGES = 150_000;

    public static boolean isLimit(String anomalyType) {
        return anomalyType.equals(Limits.TOO_MANY_MESSAGES) || anomalyType.equals(Limits.TOO_SLOW);
    }

    /**
     * Returns the trial to trace: the failed one, or a shorter one if it has too many messages to trace quickly. The
     * table of costs is about the whole run in either case.
     */
    public static Trial trialToTrace(Failure failure, Replays replays) {
        Trial trial = failure.trial();
        long messages = failure.outcome().stats().serverMessages();
        Options options = trial.options();
        long seconds = options.timeLimit().toSeconds();
        while (isAboutMessages(failure) && messages > MAX_TRACED_MESSAGES && seconds > 1) {
            seconds /= 2;
            Duration time = Duration.ofSeconds(seconds);
            trial = trial.with(options.scaledTo(options.nodeCount(), options.concurrency(), options.rate(), time));
            messages = replays.run(trial, failure.seed(), null).stats().serverMessages();
        }
        return trial;
    }

    /** @param traced the trial that {@code graph} shows: the one that failed, or the one from {@link #trialToTrace} */
    public static MissedLimit of(Failure failure, Trial traced, EventGraph graph) {
        if (!isAboutMessages(failure)) {
            return ofLatency(failure, graph);
        }
        Outcome.Stats stats = failure.outcome().stats();
        long operations = Math.max(1, stats.invocations());
        var costs = new MessageCosts(graph);
        var overrun = new Overrun(
                (double) stats.serverMessages() / operations,
                failure.trial().limits().serverMessagesPerOp(),
                "per operation",
                costs.byType(stats.serverMessagesByType(), operations));
        boolean isWhole = traced.equals(failure.trial()) && graph.trace().isComplete();
        return new MissedLimit(overrun, costs.finding(isWhole ? "Of the" : "In a shorter sample with"));
    }

    private static boolean isAboutMessages(Failure failure) {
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
