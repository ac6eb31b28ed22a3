package workshop.play;

import bench.check.Replay;
import bench.explain.Explanation;
import bench.explain.ExplanationText;
import bench.explain.Investigation;
import bench.run.Failure;
import bench.run.Stage;
import bench.run.Verdict;
import bench.source.SourceProblem;
import bench.task.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import sim.fault.Fault;

/**
 * Why a judged run fails, and whether its stage excuses that.
 *
 * @param run the run to describe. That is the user's, unless it has a crash that the stage does not require a node to
 *     survive, and also fails without it. The failure that the task forbids is then in the run without the crash.
 * @param preface says so if the run is not the user's, and is otherwise empty
 * @param excuse why a correct solution may fail the user's run too
 */
record Judgement(Replay run, String preface, Optional<String> excuse, Diagnosis diagnosis) {
    private static final String RULE = "Rule: ";
    private static final double NANOS_PER_MILLI = 1e6;

    /**
     * @param lines those that {@code check} prints below a trace
     * @param stepNanos the time of the first step that they blame, on the history's clock
     */
    record Diagnosis(List<String> lines, Optional<Long> stepNanos) {
        static final Diagnosis NONE = new Diagnosis(List.of(), Optional.empty());
    }

    /** For a run that has passed or has not been judged, and for a service, whose anomalies name their usual causes. */
    static Judgement withoutDiagnosis(Replay played) {
        return new Judgement(played, "", Optional.empty(), Diagnosis.NONE);
    }

    /** @param judge makes a whole run of another plan */
    static Judgement ofFailure(Replay played, Plan plan, Function<Plan, Replay> judge, LiveSource source) {
        Optional<Task> excusing = played.trial().task().filter(task -> !mustSurviveCrashes(task));
        if (excusing.isEmpty() || plan.withoutCrashes().equals(plan)) {
            return new Judgement(played, "", Optional.empty(), diagnose(played, source));
        }
        // A node that is down also misses its messages. That is no excuse in a stage whose partitions can do the same.
        Task task = excusing.get();
        boolean hasPartitions = task.conditions().faults().contains(Fault.PARTITION);
        Replay required = judge.apply(
                hasPartitions
                        ? plan.withCrashesAsPartitions(played.trial().options().nodeIds())
                        : plan.withoutCrashes());
        if (required.verdict() != Verdict.FAIL) {
            String excuse = "A crashed node loses its memory" + (hasPartitions ? "" : ", and misses its messages")
                    + ". Stage " + task.stage() + " does not require a node to survive that.";
            return new Judgement(played, "", Optional.of(excuse), Diagnosis.NONE);
        }
        String preface = "Stage " + task.stage() + " excuses what a crashed node forgets. But your run also fails "
                + (hasPartitions ? "with a partition in place of each crash" : "without its crashes")
                + ", and this verdict is about that run.";
        return new Judgement(required, preface, Optional.empty(), diagnose(required, source));
    }

    private static boolean mustSurviveCrashes(Task task) {
        return Stage.find(task.stage()).orElseThrow().faultsToSurvive().contains(Fault.CRASH);
    }

    /** The run is not shrunk, so that the text has the nodes and the values of the picture. */
    private static Diagnosis diagnose(Replay failed, LiveSource source) {
        try {
            var investigation =
                    new Investigation(source.running(), source.nodes().orElseThrow(), () -> {});
            var failure = new Failure(failed.trial(), failed.outcome());
            Explanation explanation = investigation.explainWhole(source.name(), failure);
            String anomaly = failed.outcome().gravest().text();
            return new Diagnosis(
                    ExplanationText.diagnosis(explanation).stream()
                            .filter(line -> !repeats(line, anomaly))
                            .toList(),
                    explanation.culprits().stream()
                            .findFirst()
                            .map(culprit -> Math.round(culprit.timeMs() * NANOS_PER_MILLI)));
        } catch (Investigation.Unrepeatable _) {
            String line = "The run went differently when it was repeated, so it has no diagnosis.";
            return new Diagnosis(List.of(line), Optional.empty());
        } catch (SourceProblem _) {
            return Diagnosis.NONE; // A file has changed meanwhile, so the page is about to judge the run again.
        }
    }

    /** The page shows the anomaly above the diagnosis. That of a broken step already has the step and its rule. */
    private static boolean repeats(String line, String anomaly) {
        String statement = line.replaceFirst("^(Why:|Seen:| +-) ", "");
        return anomaly.contains(statement.startsWith(RULE) ? RULE : statement);
    }
}
