package bench.run;

import bench.checker.Anomaly;
import bench.checker.Anomaly.Severity;
import bench.task.Rule;
import bench.task.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which anomalies count, and how much. A run fails if one of those that count has the severity {@code FAILS}.
 *
 * @param remarks one for each anomaly that the task does not forbid
 */
public record Ruling(List<Anomaly> anomalies, List<String> remarks) {
    private static final String WHY_OVERLAP_WARNS =
            "\nRequests overlapped at one node. The official run gives each node one client,"
                    + " so a plain check only warns about this.";

    /**
     * Only a permission excuses a proven violation, so an anomaly that a task has no rule for cannot pass unnoticed.
     * What a checker only suspects stays a warning under any rule, and is a remark without one.
     *
     * @param task is empty for a run without a stage, and for anomalies that the task has already judged
     */
    public static Ruling of(List<Anomaly> found, Optional<Task> task, Proof proof, Strictness strictness) {
        var counted = new ArrayList<Anomaly>();
        var remarks = new ArrayList<String>();
        for (Anomaly anomaly : proof.provenAmong(found)) {
            Optional<Rule.Kind> rule =
                    task.flatMap(rules -> rules.ruleFor(anomaly.type())).map(Rule::kind);
            if (rule.equals(Optional.of(Rule.Kind.ALLOWS))) {
                remarks.add(anomaly.type() + ", which the task allows: " + anomaly.text());
            } else if (task.isPresent() && rule.isEmpty() && anomaly.severity() == Severity.WARNS) {
                remarks.add(anomaly.type() + ", which no rule of the task forbids: " + anomaly.text());
            } else if (rule.equals(Optional.of(Rule.Kind.WARNS))) {
                counted.add(asWarning(anomaly, ""));
            } else {
                counted.add(proof == Proof.OVERLAP ? asWarning(anomaly, WHY_OVERLAP_WARNS) : anomaly);
            }
        }
        return new Ruling(counted.stream().map(strictness::apply).toList(), List.copyOf(remarks));
    }

    /** Returns a finished run with only the anomalies that it proves, at this strictness. */
    public static Outcome on(Outcome outcome, Proof proof, Strictness strictness) {
        return outcome.withOnly(
                of(outcome.anomalies(), Optional.empty(), proof, strictness).anomalies());
    }

    public static Anomaly asWarning(Anomaly found, String reason) {
        return new Anomaly(found.type(), found.count(), found.text() + reason, Severity.WARNS, found.evidence());
    }
}
