package tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.check.CheckRequest;
import bench.check.Plan;
import bench.check.Subject;
import bench.check.Target;
import bench.checker.Anomaly;
import bench.checker.AnomalyTrait;
import bench.checker.txn.ConsistencyModels;
import bench.plan.Mode;
import bench.plan.Phase;
import bench.run.Limits;
import bench.run.Proof;
import bench.run.Ruling;
import bench.run.Stage;
import bench.run.Strictness;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.task.Rule;
import cli.Check;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.Matrix;

/** A stage's list of rules is complete, and nothing else can fail the stage. */
class RuleListTest {
    private static final String STAGES = "tasks.TaskTextTest#stages";

    @Test
    void everyObligationAndPermissionHasANode() throws IOException {
        List<Rule> tested =
                TaskNode.all().stream().flatMap(node -> node.rules().stream()).toList();

        List<String> untested = Stage.ALL.stream()
                .flatMap(stage -> Stage.taskOf(stage.id()).rules().stream())
                .filter(rule -> rule.kind() != Rule.Kind.NOT_CHECKED && !tested.contains(rule))
                .map(Rule::sentence)
                .distinct()
                .toList();

        assertEquals("", String.join("\n", untested), "give each of these a node in tests/tasks");
    }

    @ParameterizedTest
    @MethodSource(STAGES)
    void everyRunOfCheckAndWatchIsJudgedByTheTask(String stage) throws SourceProblem {
        NodeSource anyNode = NodeSource.read(Path.of("challenges", "1.java"));
        var target = new Target("Mine.java", anyNode.file(), Stage.find(stage));
        CheckRequest request =
                CheckRequest.of(Subject.simulated(target, anyNode), List.of()).strict();

        for (Mode mode : List.of(Mode.DEFAULT, Mode.EXERCISE)) {
            for (Plan.Batch batch : Plan.of(request.with(mode)).batches()) {
                boolean hasOneKindOfRun = batch.phase() == Phase.SMALL_RUNS;
                for (long seed : hasOneKindOfRun ? Matrix.named(batch.seeds(), ".") : batch.seeds()) {
                    Trial trial = batch.series().trial(seed);
                    assertEquals(Optional.of(Stage.taskOf(stage)), trial.task(), batch.phase() + " " + seed);
                }
            }
        }
    }

    /** Otherwise the task's text would not mention a new anomaly of a checker. */
    @ParameterizedTest
    @MethodSource(STAGES)
    void theTaskForbidsOrAllowsAllThatItsCheckerReports(String stage) {
        Trial trial = Target.named(stage).trials(List.of()).getFirst();
        var reported = new TreeSet<>(trial.workload().checker(trial.options()).anomalies());
        if (reported.contains("G0")) { // Such a checker knows the anomalies of every isolation level.
            reported.retainAll(ConsistencyModels.forbiddenBy(trial.options().consistencyModels()));
        }
        if (!trial.limits().equals(Limits.NONE)) {
            reported.addAll(List.of(Limits.TOO_MANY_MESSAGES, Limits.TOO_SLOW));
        }
        if (trial.options().availability() != null) {
            reported.add("unavailable");
        }
        if (stage.equals("3a")) {
            reported.remove("diverged"); // It has only one final read.
        }

        reported.removeIf(anomaly -> Stage.taskOf(stage).ruleFor(anomaly).isPresent());

        assertEquals(Set.of(), reported);
    }

    /** A rule that the checker could not judge is no pass, and no proof of a bug either. */
    @ParameterizedTest
    @MethodSource(STAGES)
    void aSearchThatGaveUpIsNeitherAFailureNorAllowed(String stage) {
        Trial trial = Target.named(stage).trials(List.of()).getFirst();
        List<Anomaly> undecided = trial.workload().checker(trial.options()).anomalies().stream()
                .filter(AnomalyTrait.UNDECIDED::appliesTo)
                .map(type -> Anomaly.warns(type, 1, "too many paths"))
                .toList();

        assertEquals(stage.matches("6.|9c"), !undecided.isEmpty());
        for (Anomaly anomaly : undecided) {
            assertEquals(List.of(anomaly), ruled(stage, anomaly));
        }
    }

    @Test
    void theListDecidesTheSeverity() {
        Anomaly proven = Anomaly.fails("unanswered", 1, "no reply");
        Anomaly suspected = Anomaly.warns("unanswered", 1, "no reply");

        assertEquals(List.of(proven), ruled("1", proven));
        assertEquals(Anomaly.Severity.FAILS, ruled("3c", suspected).getFirst().severity());
        assertTrue(ruled("3c", suspected).getFirst().missedByMaelstrom());
        assertEquals(List.of(), ruled("3b", suspected));
        assertEquals(List.of(), ruled("3b", Anomaly.fails("stale", 1, "an old read")));
    }

    @Test
    void aViolationThatNoRuleNamesStillFails() {
        Anomaly added = Anomaly.fails("a new anomaly", 1, "proven");

        assertEquals(List.of(added), ruled("3b", added));
    }

    private static List<Anomaly> ruled(String stage, Anomaly found) {
        return Ruling.of(List.of(found), Optional.of(Stage.taskOf(stage)), Proof.EVERYTHING, Strictness.DEFAULT)
                .anomalies();
    }

    @Test
    void strictFailsANoteOnlyWithoutAStage() {
        String check = "check tests/tasks/nodes/counter-writes-behind.java --strict --seed 1 --no-story";

        Check.line(check.replace("check", "check 4")).passesWith("stale, which the task allows: ");
        Check.line(check + " -w g-counter").failsWith("stale (");
    }
}
