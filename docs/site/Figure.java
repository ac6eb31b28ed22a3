package site;

import java.util.Locale;
import java.util.OptionalDouble;
import tools.jackson.databind.JsonNode;

/** A quantity that {@code score} measures for every solution. A page refers to it by its {@link #key}. */
public enum Figure {
    SERVERS("server messages per operation", "/cost/server_msgs_per_op/mean"),
    ALL("all messages per operation", "/cost/all_msgs_per_op/mean"),
    BUSIEST("messages per operation at the busiest node", "/cost/busiest_node_msgs_per_op"),
    P50("median latency (ms)", "/cost/stable_latency_ms/p50"),
    P95("p95 latency (ms)", "/cost/stable_latency_ms/p95"),
    MAX("max latency (ms)", "/cost/stable_latency_ms/max"),
    LAG("max lag (ms)", "/cost/worst_lag_ms"),
    WAIT("client wait (ms)", "/cost/wait_ms"),
    OK("succeeded (%)", "/cost/ok_fraction"),
    OPS("operations", "/cost/ops"),
    LINES("lines of code", "/code_lines");

    private final String heading;
    private final String pointer;

    Figure(String heading, String pointer) {
        this.heading = heading;
        this.pointer = pointer;
    }

    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    String heading() {
        return heading;
    }

    /** Reads this figure from a row of {@code score --json}. It is empty if the workload does not have it. */
    OptionalDouble read(JsonNode row) {
        JsonNode value = row.at(pointer);
        if (!value.isNumber()) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(this == OK ? 100 * value.doubleValue() : value.doubleValue());
    }

    /** Rounds a value for display. Small message counts get a third decimal, so that they can be told apart. */
    String format(double value) {
        String format = switch (this) {
            case SERVERS, ALL, BUSIEST -> value > 0 && value < 0.1 ? "%.3f" : "%.2f";
            case OK, WAIT -> "%.1f";
            default -> "%.0f";
        };
        return String.format(Locale.ROOT, format, value);
    }
}
