package text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Locale;

/** Writes durations, and the times of a run, which are durations since its start. */
public final class Durations {
    private static final int MAX_DECIMALS = 4;

    private Durations() {}

    /** Returns a measured time in a unit that suits it: {@code 4.1 ms}, {@code 646 ms} or {@code 10.2 s}. */
    public static String rounded(long nanos) {
        double millis = nanos / 1e6;
        if (millis >= 10_000) {
            return seconds(nanos, 1);
        }
        return String.format(Locale.ROOT, millis < 100 ? "%.1f ms" : "%.0f ms", millis);
    }

    /** Returns a measured time to the millisecond: {@code 10.200 s}. */
    public static String seconds(long nanos) {
        return seconds(nanos, 3);
    }

    public static String seconds(long nanos, int decimals) {
        return String.format(Locale.ROOT, "%." + decimals + "f s", nanos / 1e9);
    }

    /** Returns a chosen length, such as a timeout, without trailing zeros: {@code 20 s} or {@code 0.25 s}. */
    public static String plain(Duration duration) {
        BigDecimal seconds = BigDecimal.valueOf(duration.getSeconds())
                .add(BigDecimal.valueOf(duration.getNano(), 9))
                .setScale(MAX_DECIMALS, RoundingMode.HALF_UP);
        return seconds.stripTrailingZeros().toPlainString() + " s";
    }
}
