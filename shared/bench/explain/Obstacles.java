package bench.explain;

import bench.checker.AnomalyTrait;
import bench.checker.Symptom;
import bench.run.Outcome;
import bench.run.Simulation;
import java.util.Optional;

/** The failures that cannot be explained by looking at a run. */
public final class Obstacles {
    /** The anomaly of a correct run that misses a limit of {@code --limit}. */
    public static final String MISSED_LIMIT = "missed limit";

    /** In lines of the history. Shrinking a failure that first shows after more takes minutes, and gains little. */
    private static final int LATEST_FIRST_SIGN = 80_000;

    private Obstacles() {}

    /** Returns why a failed run cannot be explained, or nothing if it can. */
    public static Optional<String> of(Outcome outcome) {
        if (outcome.failsFor(MISSED_LIMIT)) {
            return Optional.of(
                    "the run broke no other rule, and its figure belongs to the whole run. To compare designs, use"
                            + " score");
        }
        boolean isRepeatable = !outcome.failsFor(Simulation.NOT_DETERMINISTIC);
        if (isRepeatable && outcome.violation().isPresent()) {
            return Optional.empty();
        }
        var gravest = outcome.gravest();
        if (outcome.trace().filter(trace -> !trace.isComplete()).isPresent()) {
            return Optional.of("the run had more messages than the judge records; lower --time-limit or --rate");
        }
        if (gravest.type().equals(Outcome.NODE_FAILURE)) {
            if (outcome.stats().invocations() == 0) {
                return Optional.of("no client operation was recorded; see the line above");
            }
            if (outcome.trace().isPresent()) {
                return Optional.of("the judge cannot see into a process; see the line above and the node's log");
            }
            if (gravest.has(Symptom.Runaway.class) || gravest.has(Symptom.FullHeap.class)) {
                return Optional.of("shrinking would repeat this slow failure many times; see the line above");
            }
            if (gravest.has(Symptom.FullDisk.class)) {
                return Optional.of("the judge does not trace a full disk; see the line above");
            }
        }
        if (outcome.anomalies().stream().anyMatch(anomaly -> anomaly.type().equals(Simulation.NOT_DETERMINISTIC))) {
            return Optional.of("the node is not deterministic, so the failing run cannot be replayed");
        }
        if (AnomalyTrait.EARLY_CONFIRMATION.appliesTo(gravest.type())) {
            return Optional.of(
                    "the line above is the whole proof. Make the handler of that request wait before it confirms");
        }
        if (Simulation.isOfTheSource(gravest)) {
            return Optional.of("the problem is in the source file, not in a particular run");
        }
        if (gravest.evidence().lines().stream()
                .anyMatch(line ->
                        LATEST_FIRST_SIGN < line && line < outcome.history().finalPhase())) {
            return Optional.of(
                    "this failure took tens of thousands of operations to appear. Look for a value that overflows,"
                            + " wraps around or collides");
        }
        return Optional.empty();
    }
}
