package bench.explain.limits;

import bench.checker.Quantiles;
import bench.checker.set.SetAction;
import bench.checker.set.SetChecker;
import bench.checker.set.StableLatency;
import bench.explain.experiment.Replays;
import bench.explain.finding.Finding;
import bench.explain.finding.Overrun;
import bench.explain.graph.EventGraph;
import bench.explain.graph.Phrases;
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
        Trial whole = failure.trial();
        long messages = failure.outcome().stats().serverMessages();
        if (!isAboutMessages(failure) || messages <= MAX_TRACED_MESSAGES) {
            return whole;
        }
        long seconds = Math.max(1, whole.options().timeLimit().toSeconds() * MAX_TRACED_MESSAGES / messages);
        // Traffic can grow faster than time. Then the estimate is too short to show what dominates the whole run.
        while (2 * seconds < whole.options().timeLimit().toSeconds()) {
            Outcome sample = replays.run(shortened(whole, seconds), failure.seed(), null);
            if (sample.stats().serverMessages() > MAX_TRACED_MESSAGES / 4) {
                break;
            }
            seconds *= 2;
        }
        return seconds < whole.options().timeLimit().toSeconds() ? shortened(whole, seconds) : whole;
    }

    private static Trial shortened(Trial trial, long seconds) {
        Options options = trial.options();
        Duration timeLimit = Duration.ofSeconds(seconds);
        return trial.with(options.scaledTo(options.nodeCount(), options.concurrency(), options.rate(), timeLimit));
    }

    /**
     * Explains the limit that {@code failure} missed.
     *
     * @param traced the trial that {@code graph} shows: the one that failed, or the one from {@link #trialToTrace}
     */
    public static MissedLimit of(Failure failure, Trial traced, EventGraph graph) {
        return isAboutMessages(failure) ? ofMessages(failure, traced, graph) : ofLatency(failure, graph);
    }

    private static boolean isAboutMessages(Failure failure) {
        return failure.outcome().gravest().type().equals(Limits.TOO_MANY_MESSAGES);
    }

    private static MissedLimit ofMessages(Failure failure, Trial traced, EventGraph graph) {
        Outcome.Stats stats = failure.outcome().stats();
        long operations = Math.max(1, stats.invocations());
        var costs = new MessageCosts(graph);
        var overrun = new Overrun(
                (double) stats.serverMessages() / operations,
                failure.trial().limits().serverMessagesPerOp(),
                "per operation",
                costs.byType(stats.serverMessagesByType(), operations));
        String opening = "Of the";
        if (!traced.equals(failure.trial())) {
            opening = "In a shorter run of " + traced.options().timeLimit().toSeconds() + " s with";
        } else if (!graph.trace().isComplete()) {
            opening = "In the first " + Phrases.time(graph.nanos(graph.size() - 1)) + ", with";
        }
        return new MissedLimit(overrun, costs.finding(opening));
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
