package junit;

import bench.check.DecisiveRun;
import bench.check.NodeCheck;
import bench.check.Reports;
import bench.check.Target;
import bench.checker.Anomaly;
import bench.explain.Explanation;
import bench.explain.ExplanationText;
import bench.explain.Investigation.Found;
import bench.explain.Investigation.Unrepeatable;
import bench.explain.Obstacles;
import bench.report.html.ReportedRun;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.source.SourceProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns the failing run of a {@link WorkloadCheck} into an explanation, a report and the error that fails the test. */
record FailedCheck(NodeCheck check, Failure failure, TestId test) {
    WorkloadFailure explain(Settings settings) throws SourceProblem {
        Optional<String> obstacle = Obstacles.of(failure.outcome());
        if (obstacle.isPresent()) {
            return unexplained(obstacle.get(), settings);
        }
        try {
            Found found = check.investigator(() -> {})
                    .investigate(check.target().name(), failure, replay())
                    .orElseThrow();
            Explanation explanation = found.explanation();
            ReportedRun run = Reports.ofExplained(node(), found, "");
            return error(ExplanationText.of(explanation), Optional.of(explanation), run, settings);
        } catch (Unrepeatable _) {
            Outcome amended = failure.outcome().with(Simulation.notDeterministic("outcomes", node().nodes()));
            return new FailedCheck(check, new Failure(failure.trial(), amended), test).explain(settings);
        }
    }

    private WorkloadFailure unexplained(String obstacle, Settings settings) throws SourceProblem {
        var lines = new ArrayList<String>();
        for (Anomaly anomaly : failure.outcome().anomalies()) {
            lines.add(describe(check.target(), failure.outcome(), anomaly));
        }
        lines.add("  No explanation: " + obstacle);
        lines.add("  Replay: " + replay());
        var whole = new DecisiveRun(failure.trial(), failure.outcome());
        ReportedRun run = Reports.ofSimulated(check.target().name(), node(), whole, replay());
        return error(lines, Optional.empty(), run, settings);
    }

    private WorkloadFailure error(
            List<String> lines, Optional<Explanation> explanation, ReportedRun run, Settings settings) {
        ReportFile report = ReportFile.write(run, settings.reportFolder(), test.reportName(failure.seed()));
        String message = String.join("\n", lines) + "\n" + report.line();
        return new WorkloadFailure(
                message, failure.seed(), failure.outcome().gravest().type(), explanation, report.path());
    }

    static String describe(Target target, Outcome outcome, Anomaly anomaly) {
        return target.name() + ", seed " + outcome.seed() + ": " + anomaly.type() + ": " + anomaly.text();
    }

    private NodeCheck.Simulated node() {
        return check.simulated().orElseThrow();
    }

    private String replay() {
        return test.replayCommand(failure.seed());
    }
}
