package sim.engine;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Watches the traffic between servers while clients are quiet. Gossip may go on at a steady rate then. Traffic that
 * keeps growing suggests retries that pile up, or messages that multiply.
 */
public final class TrafficGrowth {
    private static final int WINDOWS = 5;
    private static final double MIN_GROWTH_PER_WINDOW = 1.03;
    private static final double MIN_GROWTH_OVERALL = 1.2;

    /** Smaller counts vary too much by chance. */
    private static final long MIN_MESSAGES = 100;

    private static final long MIN_VALUES = 1_000;

    private final long startNanos;
    private final long windowNanos;
    private final long[] messages = new long[WINDOWS];
    private final long[] values = new long[WINDOWS];

    TrafficGrowth(long startNanos, Duration quietPeriod) {
        this.startNanos = startNanos;
        this.windowNanos = quietPeriod.toNanos() / WINDOWS;
    }

    void count(Envelope envelope, long nowNanos) {
        long window = (nowNanos - startNanos) / windowNanos;
        if (window < WINDOWS && !envelope.involvesClient()) {
            messages[(int) window]++;
            values[(int) window] += size(envelope.message().body());
        }
    }

    /** Counts fields and array elements. It does not look inside arrays, which would slow the simulator down. */
    private static long size(JsonNode json) {
        if (!json.isObject()) {
            return Math.max(1, json.size());
        }
        long size = 0;
        for (JsonNode field : json) {
            size += size(field);
        }
        return size;
    }

    /** Describes the growth, if the number or the size of messages grew throughout the quiet period. */
    public Optional<String> remark() {
        if (keepsGrowing(messages, MIN_MESSAGES)) {
            return Optional.of(describe(messages, "messages", "retries or timers that never stop"));
        }
        if (keepsGrowing(values, MIN_VALUES)) {
            return Optional.of(describe(values, "values", "messages that collect duplicates or are resent for ever"));
        }
        return Optional.empty();
    }

    private static boolean keepsGrowing(long[] counts, long minimum) {
        for (int i = 1; i < WINDOWS; i++) {
            if (counts[i] <= counts[i - 1] * MIN_GROWTH_PER_WINDOW) {
                return false;
            }
        }
        long last = counts[WINDOWS - 1];
        return last >= minimum && last >= counts[0] * MIN_GROWTH_OVERALL;
    }

    private String describe(long[] counts, String unit, String suspects) {
        double windowSeconds = windowNanos / 1e9;
        return String.format(
                Locale.ROOT,
                "traffic between servers kept growing while clients were quiet, from %,.0f to %,.0f %s per second."
                        + " Look for %s",
                counts[0] / windowSeconds,
                counts[WINDOWS - 1] / windowSeconds,
                unit,
                suspects);
    }
}
