package bench.report;

import bench.checker.Quantiles;
import bench.run.Outcome;
import bench.run.Outcome.Stats;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * What runs of one kind cost, over their seeds.
 *
 * @param serverMsgsPerOp messages between servers
 * @param stableLatencyMs null where the workload has none
 * @param worstLagMs the longest that a message waited to be polled; null where the workload has no such thing
 * @param okOps operations answered with ok, mean over the seeds
 * @param waitMs how long a client waits for such an answer, in the mean
 * @param busiestNodeMsgsPerOp server messages that the busiest node sent or received, mean over the seeds
 * @param ops operations invoked, mean over the seeds
 */
public record Cost(
        Spread serverMsgsPerOp,
        Spread allMsgsPerOp,
        Latency stableLatencyMs,
        Double worstLagMs,
        double okOps,
        double waitMs,
        double busiestNodeMsgsPerOp,
        double ops) {
    /**
     * How long until every read sees a value, in milliseconds.
     *
     * @param p50 the median, mean over the seeds
     * @param p95 the 95th percentile, mean over the seeds
     * @param max the greatest
     */
    public record Latency(double p50, double p95, double max) {
        private static Latency of(List<Quantiles> seeds) {
            if (seeds.isEmpty()) return null;
            return new Latency(
                    Spread.of(seeds.stream().map(Quantiles::p50).toList()).mean(),
                    Spread.of(seeds.stream().map(Quantiles::p95).toList()).mean(),
                    Spread.of(seeds.stream().map(Quantiles::max).toList()).max());
        }
    }

    public static Cost of(List<Outcome> outcomes) {
        var lags = findings(outcomes, outcome -> outcome.opinion().findings().worstLagMillis());
        return new Cost(
                perOp(outcomes, Stats::serverMessages),
                perOp(outcomes, Stats::allMessages),
                Latency.of(findings(
                        outcomes, outcome -> outcome.opinion().findings().stableLatencyMillis())),
                lags.isEmpty() ? null : Spread.of(lags).max(),
                outcomes.stream()
                        .mapToLong(outcome -> outcome.stats().oks())
                        .average()
                        .orElseThrow(),
                outcomes.stream()
                        .map(Outcome::stats)
                        .mapToDouble(stats -> stats.waitedNanos() / 1e6 / Math.max(1, stats.oks()))
                        .average()
                        .orElseThrow(),
                perOp(outcomes, Stats::busiestNodeMessages).mean(),
                outcomes.stream()
                        .mapToLong(outcome -> outcome.stats().invocations())
                        .average()
                        .orElseThrow());
    }

    /** The fraction of the operations that succeeded. */
    @JsonProperty
    public double okFraction() {
        return ops == 0 ? 0 : okOps / ops;
    }

    private static <T> List<T> findings(List<Outcome> outcomes, Function<Outcome, T> finding) {
        return outcomes.stream().map(finding).filter(Objects::nonNull).toList();
    }

    private static Spread perOp(List<Outcome> outcomes, ToLongFunction<Stats> messages) {
        return Spread.of(outcomes.stream()
                .map(Outcome::stats)
                .map(stats -> (double) messages.applyAsLong(stats) / Math.max(1, stats.invocations()))
                .toList());
    }

    public Double medianMs() {
        return stableLatencyMs == null ? null : Double.valueOf(stableLatencyMs.p50);
    }

    public Double maxMs() {
        return stableLatencyMs == null ? null : Double.valueOf(stableLatencyMs.max);
    }
}
