package score;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.DoubleSummaryStatistics;
import java.util.Map;
import node.Json;

/**
 * The summary of {@link Samples} that JSON results hold. A number is the mean over the seeds, unless it is a maximum.
 *
 * @param serverBytesPerOp null in a file from before bytes were counted
 * @param stableLatencyMs null if the workload has none
 * @param worstLagMs null if the workload has none
 * @param missingValues the broadcast values that some node lacks at the end of a run; null if none were counted
 * @param divergedLogs the logs that end early for some client, in the seeds that have any; null if none has
 */
public record Cost(
        Spread serverMsgsPerOp,
        Spread allMsgsPerOp,
        Double serverBytesPerOp,
        Latency stableLatencyMs,
        Double worstLagMs,
        double okOps,
        double waitMs,
        double busiestNodeMsgsPerOp,
        double ops,
        @JsonInclude(JsonInclude.Include.NON_NULL) Double missingValues,
        @JsonInclude(JsonInclude.Include.NON_NULL) Double divergedLogs) {
    /** One figure over all seeds. */
    public record Spread(double mean, double min, double max) {
        private static Spread of(DoubleSummaryStatistics seeds) {
            return new Spread(seeds.getAverage(), seeds.getMin(), seeds.getMax());
        }
    }

    /** The time until every read sees a value. */
    public record Latency(double p50, double p95, double max) {}

    static Cost of(Samples samples) {
        var latency = new Latency(value(samples, Figure.P50), value(samples, Figure.P95), value(samples, Figure.MAX));
        return new Cost(
                Spread.of(samples.summary(Figure.SERVERS)),
                Spread.of(samples.summary(Figure.ALL)),
                value(samples, Figure.BYTES),
                samples.values(Figure.P50).isEmpty() ? null : latency,
                samples.values(Figure.LAG).isEmpty() ? null : value(samples, Figure.LAG),
                samples.successes(),
                value(samples, Figure.WAIT),
                value(samples, Figure.BUSIEST),
                value(samples, Figure.OPS),
                samples.values(Figure.MISSING).isEmpty() ? null : value(samples, Figure.MISSING),
                samples.values(Figure.DIVERGED).isEmpty() ? null : value(samples, Figure.DIVERGED));
    }

    private static double value(Samples samples, Figure figure) {
        DoubleSummaryStatistics seeds = samples.summary(figure);
        return figure.isMaximum() ? seeds.getMax() : seeds.getAverage();
    }

    @JsonProperty
    public double okFraction() {
        return ops == 0 ? 0 : okOps / ops;
    }

    public Map<Figure, Double> figures() {
        return Figure.in(Json.MAPPER.valueToTree(this));
    }
}
