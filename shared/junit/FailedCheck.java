package junit;

import bench.check.CheckResult;
import bench.check.Run;
import bench.check.UnusedHandlers;
import bench.checker.Anomaly;
import bench.checker.AnomalyTrait;
import bench.explain.Explanation;
import bench.explain.ExplanationText;
import bench.explain.Investigation.Found;
import bench.report.RunOrigin;
import bench.report.html.Reports;
import bench.source.SourceProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Turns a failed check into a report and the error that fails the test. */
record FailedCheck(CheckResult result, TestId test, Settings settings) {
    /** Returns an error with the result's explanation, or with the reason why it has none. */
    WorkloadFailure explained() throws SourceProblem {
        if (result.explanation().isPresent()) {
            return error(ExplanationText.of(result.explanation().get().explanation(), RunOrigin.afterSeed(result)));
        }
        var lines = new ArrayList<>(describe(result, run()));
        lines.add("  No explanation: " + result.obstacle().orElseThrow());
        if (!run().outcome().anomalies().stream()
                .map(Anomaly::type)
                .allMatch(AnomalyTrait.FOUND_IN_SOURCE::appliesTo)) {
            lines.add("  Replay: " + result.replay(run()));
        }
        return error(lines);
    }

    /** Returns an error that only lists the anomalies. */
    WorkloadFailure unexplained() throws SourceProblem {
        return error(describe(result, run()));
    }

    private WorkloadFailure error(List<String> lines) throws SourceProblem {
        long seed = run().seed();
        ReportFile report = ReportFile.write(Reports.of(result, ""), settings.reportFolder(), test.reportName(seed));
        String origin = RunOrigin.line(result).map(line -> "\n  " + line).orElse("");
        String notes = UnusedHandlers.of(result).stream()
                .map(note -> "\n  Note: " + note)
                .collect(Collectors.joining());
        String message = String.join("\n", lines) + origin + notes + "\n" + report.line();
        Optional<Explanation> explanation = result.explanation().map(Found::explanation);
        return new WorkloadFailure(message, seed, run().outcome().gravest().type(), explanation, report.path());
    }

    private Run run() {
        return result.firstFailure().orElseThrow();
    }

    /** Returns a line for each anomaly of a run. */
    static List<String> describe(CheckResult result, Run run) {
        String prefix = result.request().target().name() + ", seed " + run.seed() + ": ";
        return run.outcome().anomalies().stream()
                .map(anomaly -> prefix + anomaly.type() + ": " + anomaly.text())
                .toList();
    }
}
