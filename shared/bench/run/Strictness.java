package bench.run;

import bench.checker.Anomaly;

/** Which anomalies fail a run. */
public enum Strictness {
    /** Only those that Maelstrom rejects. */
    OFFICIAL,
    /** Every proven violation of the requested model. */
    DEFAULT,
    /** Warnings too. */
    STRICT;

    /** Returns the anomaly with the severity that it has at this level. */
    public Anomaly apply(Anomaly anomaly) {
        return switch (this) {
            case OFFICIAL -> anomaly.official();
            case DEFAULT -> anomaly;
            case STRICT -> anomaly.strict();
        };
    }
}
