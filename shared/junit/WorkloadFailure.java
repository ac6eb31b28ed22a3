package junit;

import bench.explain.Explanation;
import java.nio.file.Path;
import java.util.Optional;

/** A run of a {@link WorkloadCheck} failed. The message has the explanation, and the location of the report. */
public final class WorkloadFailure extends AssertionError {
    private static final long serialVersionUID = 1;

    private final long seed;
    private final String anomaly;
    private final transient Explanation explanation;
    private final transient Path report;

    WorkloadFailure(
            String message, long seed, String anomaly, Optional<Explanation> explanation, Optional<Path> report) {
        super(message);
        this.seed = seed;
        this.anomaly = anomaly;
        this.explanation = explanation.orElse(null);
        this.report = report.orElse(null);
    }

    /** Returns the first seed that failed. */
    public long seed() {
        return seed;
    }

    /** Returns the name of the anomaly, such as {@code lost}. */
    public String anomaly() {
        return anomaly;
    }

    /** Returns the explanation of the shrunk run. Some failures have none, such as a node that is not deterministic. */
    public Optional<Explanation> explanation() {
        return Optional.ofNullable(explanation);
    }

    /** Returns the HTML report, unless it could not be written. */
    public Optional<Path> report() {
        return Optional.ofNullable(report);
    }
}
