package bench.run;

import bench.checker.Anomaly;
import bench.checker.Quantiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What a stage asks for beyond correctness.
 *
 * @param serverMessagesPerOp fewer than these; null for no limit
 * @param medianMillis a stable latency whose median is less; null for no limit
 * @param maxMillis a stable latency that is always less; null for no limit
 */
public record Limits(Double serverMessagesPerOp, Double medianMillis, Double maxMillis) {
    public static final Limits NONE = new Limits(null, null, null);

    static final double FAR = 4;

    public static final String TOO_MANY_MESSAGES = "too many messages";
    public static final String TOO_SLOW = "too slow";

    /** Whether a run costs so much more than is asked for that others of the same node need not be tried. */
    public boolean areFarExceeded(Outcome outcome) {
        var stats = outcome.stats();
        return serverMessagesPerOp != null
                && stats.serverMessages() > FAR * serverMessagesPerOp * Math.max(1, stats.invocations());
    }

    public List<Anomaly> check(double serverMessagesPerOp, Quantiles stableLatencyMillis) {
        var broken = new ArrayList<Anomaly>();
        check(
                broken,
                TOO_MANY_MESSAGES,
                "server messages per operation",
                serverMessagesPerOp,
                this.serverMessagesPerOp);
        if (stableLatencyMillis != null) {
            check(broken, TOO_SLOW, "ms median stable latency", stableLatencyMillis.p50(), medianMillis);
            check(broken, TOO_SLOW, "ms max stable latency", stableLatencyMillis.max(), maxMillis);
        }
        return broken;
    }

    private static void check(List<Anomaly> broken, String type, String unit, double measured, Double limit) {
        if (limit != null && measured >= limit)
            broken.add(Anomaly.fails(
                    type, 1, String.format(Locale.ROOT, "%.2f %s; must be below %.0f", measured, unit, limit)));
    }
}
