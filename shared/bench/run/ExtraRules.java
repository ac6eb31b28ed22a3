package bench.run;

import bench.task.Rule;
import bench.task.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rules that a test adds to a stage's task, by a setting that the stage does not have. A stage's own settings add
 * nothing, so its list alone judges its runs.
 */
final class ExtraRules {
    private static final Rule LIMITS =
            obligation("The nodes stay within the test's limits.", Limits.TOO_MANY_MESSAGES, Limits.TOO_SLOW);

    private static final Rule AVAILABILITY =
            obligation("The share of requests that the test asks for succeeds.", "unavailable");

    private static final Rule RECOVERY = obligation(
            "A majority serves during the faults, and every node after them.",
            Liveness.UNRESPONSIVE,
            Refusals.OUT_OF_SERVICE,
            Failover.NO_FAILOVER);

    private ExtraRules() {}

    static Task addedTo(Task task, Trial trial) {
        Optional<Stage> stage = Stage.find(task.stage());
        List<Stage.Official> official = stage.map(Stage::runs).orElse(List.of());
        boolean stageHasLimits = official.stream().anyMatch(run -> !run.limits().equals(Limits.NONE));
        boolean stageHasAvailability =
                official.stream().anyMatch(run -> run.arguments().contains("--availability"));
        boolean stageRequiresRecovery = stage.filter(Stage::isStressed).isPresent();

        var rules = new ArrayList<>(task.ownRules());
        if (!trial.limits().equals(Limits.NONE) && !stageHasLimits) {
            rules.add(LIMITS);
        }
        if (trial.options().availability() != null && !stageHasAvailability) {
            rules.add(AVAILABILITY);
        }
        if (trial.stress().filter(Stress::requiresRecovery).isPresent() && !stageRequiresRecovery) {
            rules.add(RECOVERY);
        }
        return new Task(task.stage(), rules);
    }

    private static Rule obligation(String sentence, String... anomalies) {
        return new Rule(Rule.Kind.FAILS, sentence, List.of(anomalies));
    }
}
