package score;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A quantity that is measured in each run. Every table takes its name and its rounding from here. */
public enum Figure {
    SERVERS("server messages per operation", "server_msgs_per_op", "/server_msgs_per_op/mean"),
    ALL("all messages per operation", "all_msgs_per_op", "/all_msgs_per_op/mean"),
    BYTES("server bytes per operation", "server_bytes_per_op", "/server_bytes_per_op"),
    BUSIEST("messages per operation at the busiest node", "busiest_node_msgs_per_op", "/busiest_node_msgs_per_op"),
    P50("median latency (ms)", "median_latency_ms", "/stable_latency_ms/p50"),
    P95("p95 latency (ms)", "p95_latency_ms", "/stable_latency_ms/p95"),
    MAX("max latency (ms)", "max_latency_ms", "/stable_latency_ms/max"),
    LAG("max lag (ms)", "worst_lag_ms", "/worst_lag_ms"),
    WAIT("client wait (ms)", "wait_ms", "/wait_ms"),
    OK("succeeded (%)", "ok_percent", "/ok_fraction"),
    OPS("operations", "ops", "/ops"),
    MISSING("values that never arrive", "missing_values", "/missing_values"),
    /** Only the seeds that have any record this. No table shows it, but it makes the lag {@link #NEVER}. */
    DIVERGED("logs that end early in a client's final polls", "diverged_logs", "/diverged_logs");

    /** The max latency or lag of a design whose values do not all arrive. */
    static final String NEVER = "never";

    /** The figures that comparisons and sweeps show. */
    public static final List<Figure> COMPARED = List.of(SERVERS, ALL, BYTES, P50, MAX, LAG, WAIT, OK);

    private static final double FEW_MESSAGES = 0.1;

    private final String label;
    private final String key;
    private final String pointer;

    Figure(String label, String key, String pointer) {
        this.label = label;
        this.key = key;
        this.pointer = pointer;
    }

    /** Returns the figures that a {@link Cost} has, from its JSON. */
    public static Map<Figure, Double> in(JsonNode cost) {
        var figures = new EnumMap<Figure, Double>(Figure.class);
        for (Figure figure : values()) {
            JsonNode value = cost.at(figure.pointer);
            if (value.isNumber()) {
                figures.put(figure, figure == OK ? 100 * value.doubleValue() : value.doubleValue());
            }
        }
        return figures;
    }

    /** Returns the {@link #COMPARED} figures that any of these costs has, and the missing values if there are any. */
    public static List<Figure> comparedIn(List<Cost> costs) {
        List<Figure> measured =
                costs.stream().flatMap(cost -> cost.figures().keySet().stream()).toList();
        boolean losesValues = costs.stream().anyMatch(cost -> !MAX.isKnownIn(cost.figures()));
        return Stream.concat(
                        COMPARED.stream().filter(measured::contains), losesValues ? Stream.of(MISSING) : Stream.empty())
                .toList();
    }

    /**
     * Whether its value means what its name says. If some values never arrive, a latency does not: Maelstrom's
     * definition leaves out some of them, and counts the rest as arriving when the run ends. Nor does the lag of a
     * poll that never catches up, which is just the length of the run.
     */
    public boolean isKnownIn(Map<Figure, Double> figures) {
        return switch (this) {
            case P50, P95, MAX -> figures.getOrDefault(MISSING, 0.0) == 0;
            case LAG -> !figures.containsKey(DIVERGED);
            default -> true;
        };
    }

    boolean isTime() {
        return label.endsWith("(ms)");
    }

    public String label() {
        return label;
    }

    public String labelWithoutUnit() {
        return label.replaceFirst(" \\(.*\\)$", "");
    }

    /** Returns its name in stored {@link Samples} and in a progress file. */
    public String key() {
        return key;
    }

    /** Returns its name in a page's source, as in {@code {answer-servers}}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether a table shows the worst seed, and not the mean. */
    public boolean isMaximum() {
        return this == MAX || this == LAG;
    }

    boolean isMoreBetter() {
        return this == OK || this == OPS;
    }

    /** Returns the difference below which no change matters, however small the figure is. */
    double resolution() {
        return switch (this) {
            case SERVERS, ALL, BUSIEST -> 0.001;
            case MISSING -> 0.01;
            case WAIT, OK -> 0.5;
            default -> 1;
        };
    }

    /** Rounds a value for display. Small message counts get a third decimal, so that they can be told apart. */
    public String format(double value) {
        String format = switch (this) {
            case SERVERS, ALL, BUSIEST -> value > 0 && value < FEW_MESSAGES ? "%.3f" : "%.2f";
            case MISSING -> value > 0 && value < 1 ? "%.2f" : "%.0f";
            case OK, WAIT -> "%.1f";
            default -> "%.0f";
        };
        return String.format(Locale.ROOT, format, value);
    }

    /** Returns its rounded value, or an empty string if it is not among these figures. */
    public String cell(Map<Figure, Double> figures) {
        if (!isKnownIn(figures)) {
            return isMaximum() ? NEVER : "-";
        }
        return figures.containsKey(this) ? format(figures.get(this)) : "";
    }
}
