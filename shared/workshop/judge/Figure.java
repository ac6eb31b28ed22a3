package workshop.judge;

import bench.report.Cost;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** A measure of a passing solution, computed as in the book's score tables. */
public enum Figure {
    SUCCEEDED("ok_percent", "Successful operations (%)", "%.1f"),
    SERVER_MESSAGES("server_msgs_per_op", "Server messages per operation", "%.2f"),
    MEDIAN_LATENCY("median_latency_ms", "Median latency (ms)", "%.0f"),
    MAX_LATENCY("max_latency_ms", "Max latency (ms)", "%.0f"),
    WORST_LAG("worst_lag_ms", "Worst lag (ms)", "%.0f"),
    WAIT("wait_ms", "Mean wait for a reply (ms)", "%.1f");

    private static final double FEW_MESSAGES = 0.1;

    private final String key;
    private final String label;
    private final String format;

    Figure(String key, String label, String format) {
        this.key = key;
        this.label = label;
        this.format = format;
    }

    /** Returns the figures that apply to the workload that {@code cost} was measured on. */
    public static Map<Figure, Double> of(Cost cost) {
        var figures = new EnumMap<Figure, Double>(Figure.class);
        figures.put(SUCCEEDED, 100 * cost.okFraction());
        figures.put(SERVER_MESSAGES, cost.serverMsgsPerOp().mean());
        if (cost.stableLatencyMs() != null) {
            figures.put(MEDIAN_LATENCY, cost.stableLatencyMs().p50());
            figures.put(MAX_LATENCY, cost.stableLatencyMs().max());
        }
        if (cost.worstLagMs() != null) {
            figures.put(WORST_LAG, cost.worstLagMs());
        }
        figures.put(WAIT, cost.waitMs());
        return figures;
    }

    /** The figure's name in a progress file. */
    public String key() {
        return key;
    }

    public String label() {
        return label;
    }

    public String format(double value) {
        boolean needsMoreDigits = this == SERVER_MESSAGES && value > 0 && value < FEW_MESSAGES;
        return String.format(Locale.ROOT, needsMoreDigits ? "%.3f" : format, value);
    }
}
