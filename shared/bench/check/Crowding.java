package bench.check;

import bench.checker.Anomaly;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Verdict;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps seeds that run side by side in real time from failing each other. They compete for the cores, which can make
 * a reply late but never wrong. So a seed that failed only through slowness is run again alone, and that run counts.
 */
public final class Crowding {
    /** The warning on a seed that passed only when it ran alone. */
    public static final String BUSY_MACHINE = "busy machine";

    private static final Set<String> CAN_COME_FROM_TIMEOUTS =
            Set.of("never ok", "unavailable", "unanswered", "mostly unanswered");
    private static final int TIMEOUT_CODE = 0;

    /** By seed, the anomaly of its latest run if crowding may have caused it. */
    private final Map<Long, Anomaly> suspects = new ConcurrentHashMap<>();

    /** Notes a run that still has its history. Returns it, with a warning if it clears an earlier run of its seed. */
    Outcome review(Outcome outcome) {
        Anomaly earlier = suspects.remove(outcome.seed());
        if (failedOnlyThroughSlowness(outcome)) {
            suspects.put(outcome.seed(), outcome.gravest());
        }
        if (earlier == null || outcome.verdict() == Verdict.FAIL) {
            return outcome;
        }
        String text = "seed " + outcome.seed() + " failed beside other seeds (" + earlier.type() + ": " + earlier.text()
                + "), but not when it ran again. If that repeats with --jobs 1, the cause is in the node";
        return outcome.with(Anomaly.warns(BUSY_MACHINE, 1, text));
    }

    boolean isSuspect(Outcome outcome) {
        return suspects.containsKey(outcome.seed());
    }

    private static boolean failedOnlyThroughSlowness(Outcome outcome) {
        boolean hasTimeout = outcome.history().ops().stream().anyMatch(op -> op.isError(TIMEOUT_CODE));
        return outcome.verdict() == Verdict.FAIL
                && outcome.anomalies().stream()
                        .filter(anomaly -> anomaly.severity() == Anomaly.Severity.FAILS)
                        .map(Anomaly::type)
                        .allMatch(type ->
                                type.equals(Limits.TOO_SLOW) || hasTimeout && CAN_COME_FROM_TIMEOUTS.contains(type));
    }
}
