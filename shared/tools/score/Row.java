package tools.score;

import bench.checker.Anomaly;
import bench.report.Cost;
import bench.run.Durability;
import bench.run.Verdict;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import workshop.judge.Figure;
import workshop.judge.Reading;

/**
 * What a node costs and which faults it survives, over all seeds.
 *
 * @param verdict over all of the stage's runs: {@code pass}, {@code fail} or {@code vacuous}
 * @param problem the first failure or warning, or a bug that more seeds are known to show; empty if there is none
 * @param cost measured in the stage's first run
 * @param survived the faults that it survives when each is added to the stage's last run
 * @param failedUnder the faults that break it
 * @param unseen the faults under which every seed was vacuous, usually because they found nothing to hit
 * @param durability which crashes an acknowledged write survives; null if that was not measured
 * @param codeLines without imports, comments and blank lines; 0 for a program
 * @param boundPerOp the {@link Bound} on server messages per operation
 * @param isOnFront whether it is on the Pareto {@link Front}
 * @param origin null in the table of a whole stage
 */
public record Row(
        String name,
        String idea,
        String source,
        String verdict,
        String problem,
        Cost cost,
        List<String> survived,
        List<String> failedUnder,
        List<String> unseen,
        Durability durability,
        long codeLines,
        double boundPerOp,
        boolean isOnFront,
        @JsonInclude(JsonInclude.Include.NON_NULL) Origin origin) {
    /** A row may come from a damaged file. */
    public Row {
        Stream.of(name, verdict, problem, cost.serverMsgsPerOp(), survived, failedUnder, unseen)
                .forEach(Objects::requireNonNull);
    }

    public boolean passes() {
        return verdict.equals(Verdict.PASS.word());
    }

    /** Whether it passes without a warning. Nodes that share nothing can pass too, and cost nothing. */
    boolean isRight() {
        return passes() && problem.isEmpty();
    }

    boolean ranAsProcesses() {
        return origin != null && origin.asProcesses();
    }

    Map<Figure, Reading> readings() {
        Map<String, List<Double>> bySeed = origin == null ? Map.of() : origin.bySeed();
        var readings = new EnumMap<Figure, Reading>(Figure.class);
        Figure.of(cost)
                .forEach((figure, value) ->
                        readings.put(figure, new Reading(value, bySeed.getOrDefault(figure.key(), List.of()))));
        return readings;
    }

    Row onFront() {
        return copy(name, true, origin);
    }

    public Row with(String newName, Origin newOrigin) {
        return copy(newName, isOnFront, newOrigin);
    }

    private Row copy(String newName, boolean newIsOnFront, Origin newOrigin) {
        return new Row(
                newName,
                idea,
                source,
                verdict,
                problem,
                cost,
                survived,
                failedUnder,
                unseen,
                durability,
                codeLines,
                boundPerOp,
                newIsOnFront,
                newOrigin);
    }

    /** Names the first anomaly that fails a run, or else the first warning. It is empty if there is neither. */
    static String problemOf(List<Anomaly> anomalies) {
        return anomalies.stream()
                .filter(anomaly -> anomaly.severity() == Anomaly.Severity.FAILS)
                .findFirst()
                .map(Anomaly::type)
                .orElse(
                        anomalies.isEmpty()
                                ? ""
                                : "warned: " + anomalies.getFirst().type());
    }

    public static String verdictCell(String verdict, String problem) {
        return problem.isEmpty() ? verdict : verdict + " (" + problem + ")";
    }
}
