package bench.run;

import bench.checker.Anomaly;
import java.util.Set;

/** What a run of a few operations cannot show. */
public final class ShortRuns {
    private static final Set<String> NEED_A_FULL_RUN =
            Set.of("never ok", "mostly unanswered", "never-read", "only-empty-polls", "nothing-read", "nothing-shared");

    private static final Set<String> ABOUT_PROGRESS =
            Set.of(Liveness.UNRESPONSIVE, Refusals.OUT_OF_SERVICE, "unavailable", "unanswered");

    private ShortRuns() {}

    /**
     * Returns false if the anomaly says that something did not happen often enough. A correct node can show that in a
     * short run, for example if a partition lasts for all of it.
     */
    public static boolean canProve(Anomaly anomaly) {
        return !NEED_A_FULL_RUN.contains(anomaly.type());
    }

    /** Whether something wrong happened, as opposed to too few operations succeeding. */
    static boolean isAboutSafety(Anomaly anomaly) {
        return canProve(anomaly) && !ABOUT_PROGRESS.contains(anomaly.type());
    }

    /** Returns the outcome with only its violations of safety. */
    public static Outcome safetyOnly(Outcome outcome) {
        return outcome.withOnly(outcome.anomalies().stream()
                        .filter(ShortRuns::isAboutSafety)
                        .toList())
                .withoutRemarks();
    }
}
