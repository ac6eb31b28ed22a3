package tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.check.CheckRequest;
import bench.check.Plan;
import bench.check.Subject;
import bench.check.Target;
import bench.plan.Phase;
import bench.run.Stage;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.steps.StepRule;
import bench.support.ExitCodes;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.Matrix;
import workshop.Setup;
import workshop.Workspace;

/** A plain {@code check} catches each node that breaks a rule, and passes each that uses a permission. */
class TaskRulesTest {

    private static Workspace workspace;

    @BeforeAll
    static void createWorkspace(@TempDir Path folder) {
        workspace = Setup.run(Path.of(""), folder).workspace();
    }

    static List<TaskNode> bugs() throws IOException {
        return TaskNode.all().stream().filter(node -> !node.isCorrect()).toList();
    }

    /** Returns the task section of a chapter and the rules of every stage, on one line. */
    private static String task(String stage) throws IOException {
        String chapter = Files.readString(Path.of("challenges", stage + ".adoc"));
        String section = chapter.substring(chapter.indexOf("== The task"), chapter.indexOf("// end::task[]"));
        return section.replaceAll("\\s+", " ") + Stage.taskOf(stage).rules();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("tasks.TaskNode#all")
    void quotesItsTaskAndHasANode(TaskNode node) throws IOException {
        assertContains(task(node.stage()), node.quotes().toArray(String[]::new));
        if (node.file() == null) {
            node.editedSolution();
        } else {
            Target.named(node.file()).stage().ifPresent(stage -> assertEquals(node.stage(), stage.id()));
            assertTrue(node.edits().isEmpty(), "edits apply only to the solution");
        }
    }

    static Stream<TaskNode> bugsWithASeed() throws IOException {
        return bugs().stream().filter(bug -> bug.seed() != null);
    }

    /** Otherwise the seed would catch a node that a learner's check lets pass. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugsWithASeed")
    void aPlainCheckMakesTheRunOfItsSeed(TaskNode bug) throws SourceProblem {
        // A plan depends on the stage, and not on the node's code.
        NodeSource anyNode = NodeSource.read(Path.of("challenges", "1.java"));
        var target = new Target("Mine.java", anyNode.file(), Stage.find(bug.stage()));

        Plan plan = Plan.of(CheckRequest.of(Subject.simulated(target, anyNode), List.of()));

        List<Long> seeds = plan.batches().stream()
                .filter(batch -> batch.phase() == Phase.OFFICIAL_RUNS || batch.phase() == Phase.STRESS_RUNS)
                .flatMap(batch -> batch.seeds().stream())
                .toList();
        assertTrue(seeds.contains(bug.seed()), () -> "seed " + bug.seed() + " is not among " + seeds);
    }

    /** The gate has a bug of each workload, and one for each anomaly that the checkers, and so the gallery, lack. */
    static List<TaskNode> bugsToCatch() throws IOException {
        return Matrix.covering(bugs(), bug -> {
            Trial trial = Target.named(bug.stage()).trials(List.of()).getFirst();
            boolean isInGallery =
                    trial.workload().checker(trial.options()).anomalies().contains(bug.anomaly());
            boolean namesAnomaly = Stage.taskOf(bug.stage()).forbids(bug.anomaly());
            String workload = trial.workload().name();
            return namesAnomaly && !isInGallery ? List.of(workload, bug.anomaly()) : List.of(workload);
        });
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugsToCatch")
    void aPlainCheckCatches(TaskNode bug) throws IOException {
        if (bug.anomaly().equals(StepRule.ANOMALY)) {
            Check broken = check(bug).failsWith(StepRule.ANOMALY + " (");
            bug.rules()
                    .forEach(rule -> assertContains(
                            broken.out(),
                            rule.sentence().substring(1, rule.sentence().length() - 1)));
            return;
        }
        Check check = check(bug);

        if (bug.note()) {
            check.exitsWith(ExitCodes.PASS, "note: " + bug.anomaly());
        } else {
            // Only a run that failed has a replay command, so a node that does not compile is not taken for caught.
            check.exitsWith(ExitCodes.FAIL, "replay: ", bug.anomaly());
        }
        // A solution's own invariants may stop a run before a client sees the harm.
        List<String> expected =
                bug.rules().stream().flatMap(rule -> rule.anomalies().stream()).toList();
        if (!expected.isEmpty() && !check.out().contains("broke the invariant")) {
            assertTrue(
                    expected.stream().anyMatch(anomaly -> check.out().contains(anomaly + " (")),
                    () -> "the quoted rules name none of the anomalies in " + check.out());
        }
    }

    static List<TaskNode> correctNodes() throws IOException {
        List<TaskNode> correct =
                TaskNode.all().stream().filter(TaskNode::isCorrect).toList();
        return Matrix.named(correct, "3b", "5a returns one message", "6c");
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("correctNodes")
    void aPlainCheckPasses(TaskNode node) throws IOException {
        check(node).exitsWith(ExitCodes.PASS, node.anomaly());
    }

    /** The stages from 8e on take longer to check, and their bugs are not about timing. */
    static List<TaskNode> raftBugs() throws IOException {
        List<TaskNode> edited = bugs().stream()
                .filter(bug -> bug.stage().matches("8[a-d]") && bug.file() == null)
                .toList();
        return Matrix.named(edited, "8a voting: votes twice");
    }

    /** A bug's seed is for the solution's own timeout, so this makes all runs. */
    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("raftBugs")
    void aPlainCheckCatchesWithAnElectionTimeoutOfOneSecond(TaskNode bug) throws IOException {
        Path file = bug.editedSolution().withElectionTimeout(1000).writeTo(workspace.folder());
        Check.line("check --no-story", file).exitsWith(ExitCodes.FAIL, "replay: ");
    }

    private static Check check(TaskNode node) throws IOException {
        Path file = node.file() == null ? node.editedSolution().writeTo(workspace.folder()) : Path.of(node.file());
        var arguments = new ArrayList<>(List.of("check", "--no-story"));
        if (Target.named(file.toString()).stage().isEmpty()) {
            arguments.add(node.stage());
        }
        arguments.add(file.toString());
        if (node.seed() != null) {
            arguments.add("--seed=" + node.seed());
        }
        if (node.nodes() != null) {
            arguments.add("--node-count=" + node.nodes());
        }
        return Check.run(arguments);
    }
}
