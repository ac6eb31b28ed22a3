package bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.Anomaly;
import bench.checker.Anomaly.Severity;
import bench.task.Rule;
import bench.task.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import node.Node;
import org.junit.jupiter.api.Test;

/** A stage's list of rules decides what its own settings find. Only a test that asks for more adds to the list. */
class ExtraRulesTest {
    private static final Stress REQUIRES_RECOVERY =
            new Stress(1, Duration.ofSeconds(1), Duration.ZERO, true, StressStyle.PACED);

    /** It has no handlers, so it replies to every request with an error. */
    private static final class RefusingNode extends Node {}

    @Test
    void theListDecidesOnTheStagesOwnAvailability() {
        Trial trial = trial("2");
        Outcome withPermission = run(trial, allowing("2", "unavailable"));

        assertEquals(Optional.of(Severity.FAILS), severity(run(trial, task("2")), "unavailable"));
        assertEquals(Optional.empty(), severity(withPermission, "unavailable"));
        assertTrue(withPermission.opinion().remarks().stream()
                .anyMatch(remark -> remark.startsWith("unavailable, which the task allows")));
    }

    @Test
    void noPermissionOverridesARuleOfEveryStage() {
        Trial trial = trial("8a").with(REQUIRES_RECOVERY);

        assertEquals(Optional.of(Severity.FAILS), severity(run(trial, task("8a")), Refusals.OUT_OF_SERVICE));
        assertEquals(
                Verdict.FAIL,
                run(trial, allowing("8a", Refusals.OUT_OF_SERVICE, Liveness.UNRESPONSIVE))
                        .verdict());
    }

    @Test
    void aTestMayAskForAvailability() {
        Outcome outcome = run(trial("1", "--availability", "0.5"), task("1"));

        assertEquals(Optional.of(Severity.FAILS), severity(outcome, "unavailable"));
    }

    @Test
    void aTestMayAskForRecovery() {
        Outcome outcome = run(trial("1").with(REQUIRES_RECOVERY), task("1"));

        assertEquals(Optional.of(Severity.FAILS), severity(outcome, Refusals.OUT_OF_SERVICE));
    }

    @Test
    void aTestMaySetLimits() {
        Outcome outcome = run(trial("1").with(new Limits(0.0, null, null)), task("1"));

        assertEquals(Optional.of(Severity.FAILS), severity(outcome, Limits.TOO_MANY_MESSAGES));
    }

    private static Trial trial(String stage, String... options) {
        Trial trial = Stage.find(stage).orElseThrow().runs().getFirst().with(List.of(options));
        return trial.with(
                trial.options().scaledTo(1, 1, 5, Duration.ofSeconds(15)).struckBy(false, Set.of()));
    }

    private static Task task(String stage) {
        return Stage.taskOf(stage);
    }

    /** Returns the stage's task, in which these anomalies have a permission instead of their obligations. */
    private static Task allowing(String stage, String... anomalies) {
        var rules = new ArrayList<Rule>();
        for (Rule rule : task(stage).ownRules()) {
            List<String> others = rule.anomalies().stream()
                    .filter(name -> !List.of(anomalies).contains(name))
                    .toList();
            rules.add(new Rule(rule.kind(), rule.sentence(), others));
        }
        rules.add(new Rule(Rule.Kind.ALLOWS, "Anything goes.", List.of(anomalies)));
        return new Task(stage, task(stage).conditions(), rules, List.of());
    }

    private static Outcome run(Trial trial, Task task) {
        return new Simulation(RefusingNode::new, trial.with(task, false), 1).run();
    }

    private static Optional<Severity> severity(Outcome outcome, String type) {
        return outcome.anomalies().stream()
                .filter(anomaly -> anomaly.type().equals(type))
                .map(Anomaly::severity)
                .findFirst();
    }
}
