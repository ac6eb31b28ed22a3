package bench.report;

import bench.checker.Anomaly;
import bench.checker.Anomaly.Severity;
import bench.checker.Evidence;
import bench.checker.Findings;
import bench.checker.Models;
import bench.checker.Quantiles;
import bench.checker.txn.ConsistencyModels;
import bench.explain.Explanation;
import bench.explain.ExplanationText;
import bench.explain.graph.Phrases;
import bench.history.History;
import bench.history.Op;
import bench.history.Operation;
import bench.run.Opinion;
import bench.run.Ruling;
import bench.workload.JepsenModel;
import com.fasterxml.jackson.annotation.JsonIgnore;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import text.Durations;
import text.Plural;

/**
 * A recorded history, judged. This is what {@code judge --json} writes, names in snake case.
 *
 * @param ops operations invoked
 * @param ok those that happened
 * @param failed those that did not
 * @param indefinite those of which nobody knows
 * @param stableLatencyMs how long values took to be seen everywhere; null where the workload has no such thing
 * @param worstLagMs the longest a message was known and not yet polled; null where the workload has no such thing
 * @param anomalies those that fail the history first
 * @param story the operations that the first anomaly rests on, in order: what passed between nodes no history tells
 * @param consistency what the history says of consistency models; null where it is not of transactions
 * @param vacuous why the history shows nothing; null where it shows something
 * @param remarks what is worth knowing, and does nothing to the verdict
 * @param missedByMaelstrom whether it fails only for violations that Maelstrom does not detect
 */
public record JudgedHistory(
        String workload,
        String file,
        String verdict,
        long ops,
        long ok,
        long failed,
        long indefinite,
        Quantiles stableLatencyMs,
        Double worstLagMs,
        List<Found> anomalies,
        List<Explanation.Line> story,
        Models consistency,
        String vacuous,
        List<String> remarks,
        boolean missedByMaelstrom,
        @JsonIgnore Optional<String> strictnessNote,
        double wallS) {
    public record Found(String type, long count, String text, boolean fails) {
        private static Found of(Anomaly anomaly) {
            return new Found(
                    anomaly.type(),
                    anomaly.count(),
                    Excerpt.kept(anomaly.text()),
                    anomaly.severity() == Severity.FAILS);
        }
    }

    public static JudgedHistory of(
            String workload, String file, History<?> history, Opinion opinion, double wallSeconds) {
        long ops = count(history, Op.Type.INVOKE);
        long ok = count(history, Op.Type.OK);
        long failed = count(history, Op.Type.FAIL);
        var verdict = opinion.verdict().word();
        var official = JepsenModel.find(workload).isPresent() ? "elle-cli" : "Maelstrom";
        return new JudgedHistory(
                workload,
                file,
                verdict,
                ops,
                ok,
                failed,
                ops - ok - failed,
                opinion.findings().stableLatencyMillis(),
                opinion.findings().worstLagMillis(),
                opinion.anomalies().stream()
                        .map(Found::of)
                        .sorted(Comparator.comparing(found -> !found.fails))
                        .toList(),
                story(history, opinion.anomalies()),
                consistency(opinion.findings()),
                opinion.vacuous(),
                opinion.remarks(),
                Ruling.failsOnlyHere(opinion.anomalies()),
                StrictnessNote.withoutStage(verdict, opinion.anomalies(), official),
                wallSeconds);
    }

    private static List<Explanation.Line> story(History<?> history, List<Anomaly> anomalies) {
        var found = anomalies.stream()
                .min(Comparator.comparing(Anomaly::severity)) // what fails the history comes first
                .map(Anomaly::evidence)
                .orElse(Evidence.NONE);
        var lines = Set.copyOf(found.allLines());
        return history.operations().stream()
                .filter(operation -> lines.contains(operation.invocation().index())
                        || operation.completion() != null
                                && lines.contains(operation.completion().index()))
                .map(operation -> line(operation, found))
                .toList();
    }

    /**
     * Shows the position in the file instead of a time that the history does not have. Where operations fit no order,
     * it matters which of them overlap, so their ends are shown too.
     */
    private static Explanation.Line line(Operation<?> operation, Evidence evidence) {
        var invocation = operation.invocation();
        var note = operation.isOk() ? "" : operation.isFailed() ? "failed" : "outcome unknown";
        if (!evidence.context().isEmpty() && !operation.isIndefinite()) {
            var end = operation.completion();
            note = (operation.isOk() ? "ok" : note) + " at "
                    + (end.hasTime() ? Durations.rounded(end.timeNanos()) : end.when());
        }
        long nanos = operation.startNanos();
        String what = Phrases.operation(operation, evidence.key());
        return invocation.hasTime()
                ? new Explanation.Line(Durations.rounded(nanos), nanos / 1e6, invocation.client(), what, note)
                : new Explanation.Line(invocation.when(), null, invocation.client(), what, note);
    }

    private static Models consistency(Findings findings) {
        return findings.phenomena() == null
                ? null
                : ConsistencyModels.leftBy(findings.phenomena(), findings.undecided());
    }

    private static long count(History<?> history, Op.Type type) {
        return history.ops().stream().filter(op -> op.type() == type).count();
    }

    public void print(PrintWriter out, Details details) {
        out.printf(
                Locale.ROOT,
                "%s: %s, %s (%d ok, %d failed, %d unknown) judged in %.1f s%n",
                workload,
                verdict,
                Plural.count(ops, "operation"),
                ok,
                failed,
                indefinite,
                wallS);
        if (stableLatencyMs != null)
            out.printf(
                    Locale.ROOT,
                    "    stable latency (ms): p50 %.0f  p95 %.0f  p99 %.0f  max %.0f%n",
                    stableLatencyMs.p50(),
                    stableLatencyMs.p95(),
                    stableLatencyMs.p99(),
                    stableLatencyMs.max());
        if (worstLagMs != null) out.printf(Locale.ROOT, "    max lag (ms): %.0f%n", worstLagMs);
        if (vacuous != null && !verdict.equals("fail")) out.println("    vacuous: " + vacuous);
        for (var remark : remarks) out.println("    note: " + remark);
        details.consistency(consistency, verdict.equals("pass")).forEach(out::println);
        for (var anomaly : anomalies)
            out.println(Excerpt.note(anomaly.type(), anomaly.count(), anomaly.text(), anomaly.fails()));
        strictnessNote.ifPresent(note -> out.println("    " + note));
        if (!story.isEmpty()) {
            out.println();
            ExplanationText.inColumns(story).forEach(line -> out.println(Excerpt.line(line)));
            out.println(
                    "  A history cannot show the cause: it records the clients' operations, not the messages between"
                            + " nodes.");
        }
        out.flush();
    }
}
