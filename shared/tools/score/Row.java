package tools.score;

import bench.checker.Anomaly;
import bench.report.Cost;
import bench.run.Durability;
import java.util.List;

/**
 * What an answer costs and withstands, over all seeds.
 *
 * @param verdict over all of the stage's runs: {@code pass}, {@code fail} or {@code vacuous}
 * @param problem the first that fails it, or what it is warned of, or what more seeds are known to show; empty where there is
 *     nothing
 * @param cost of the stage's first run
 * @param survived faults that, one at a time beside those of the stage's last run, leave it right
 * @param failedUnder faults that do not
 * @param unseen faults under which no seed shows anything, most often since they find nothing to strike
 * @param durability which crashes an acknowledged write outlives; null where clients write nothing
 * @param codeLines without imports, comments and blank lines
 * @param boundPerOp server messages an operation that no answer can do without; see {@link Bound}
 * @param isOnFront whether no other right answer is as good in everything and better in something; see {@link Front}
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
        boolean isOnFront) {
    /** Passes, and nothing is to be said against it: nodes that share nothing pass too, and cost nothing. */
    boolean isRight() {
        return verdict.equals("pass") && problem.isEmpty();
    }

    Row onFront() {
        return new Row(
                name,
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
                true);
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

    static String verdictCell(String verdict, String problem) {
        return problem.isEmpty() ? verdict : verdict + " (" + problem + ")";
    }
}
