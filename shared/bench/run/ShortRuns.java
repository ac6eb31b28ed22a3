package bench.run;

import bench.checker.Anomaly;
import bench.checker.AnomalyTrait;

/** What a run of a few operations cannot show. */
public final class ShortRuns {
    private ShortRuns() {}

    /**
     * Returns false if the anomaly says that something did not happen often enough. A correct node can show that in a
     * short run, for example if a partition lasts for all of it.
     */
    public static boolean canProve(Anomaly anomaly) {
        return !AnomalyTrait.NEEDS_FULL_RUN.appliesTo(anomaly.type());
    }

    /** Whether something wrong happened, as opposed to too few operations succeeding. */
    static boolean isAboutSafety(Anomaly anomaly) {
        return canProve(anomaly) && !AnomalyTrait.ABOUT_PROGRESS.appliesTo(anomaly.type());
    }

    /** Returns the outcome with only its violations of safety. */
    public static Outcome safetyOnly(Outcome outcome) {
        return outcome.withOnly(outcome.anomalies().stream()
                        .filter(ShortRuns::isAboutSafety)
                        .toList())
                .withoutRemarks();
    }
}
