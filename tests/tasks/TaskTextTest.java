package tasks;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.check.Target;
import bench.run.Stage;
import bench.steps.StepRule;
import bench.task.Rule;
import bench.task.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.PagePart;

/** Each chapter shows exactly the rules that decide its verdict. */
class TaskTextTest {
    private static final boolean REWRITES = System.getenv("WRITE_TASKS") != null;

    static List<String> stages() {
        return Stage.ALL.stream().map(Stage::id).toList();
    }

    @ParameterizedTest
    @MethodSource("stages")
    void theChapterListsItsRules(String stage) throws IOException {
        String link = stage.equals("1") ? "" : "\nThe xref:1.adoc#common-rules[rules of every stage] apply too.\n";
        Task task = Stage.taskOf(stage);
        assertRegion(
                stage,
                "rules in shared/bench/task",
                Stage.find(stage).orElseThrow().conditionsText() + Rule.listOf(task.ownRules()) + link);
    }

    @ParameterizedTest
    @MethodSource("stages")
    void aTaskWithSeveralNodesSaysThatMessagesCanOvertake(String stage) {
        int nodes = Target.named(stage).trials(List.of()).getFirst().options().nodeCount();

        assertTrue(
                nodes == 1 || Stage.find(stage).orElseThrow().conditionsText().contains("overtake"));
    }

    static List<String> stagesWithStepRules() {
        return stages().stream()
                .filter(stage -> !Stage.taskOf(stage).stepRules().isEmpty())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("stagesWithStepRules")
    void theChapterListsItsStepRulesApart(String stage) throws IOException {
        assertRegion(stage, "step-rules in shared/bench/steps", stepRules(stage));
    }

    @Test
    void chapter1ListsTheCommonRules() throws IOException {
        assertRegion("1", "common-rules in shared/bench/task", Rule.listOf(Task.COMMON_RULES));
    }

    private static void assertRegion(String stage, String source, String expected) throws IOException {
        new PagePart(Path.of("challenges", stage + ".adoc"), source)
                .assertOrRewrite(
                        expected, REWRITES, "edit the " + source + ", and run WRITE_TASKS=1 ./jbang test TaskTextTest");
    }

    private static String stepRules(String stage) {
        List<StepRule> rules = Stage.taskOf(stage).stepRules();
        String items = rules.stream()
                .filter(rule -> rule.stage().equals(stage))
                .map(rule -> "* _" + rule.name() + "_: " + rule.sentence() + "\n")
                .collect(joining());
        String earlier = rules.stream()
                .map(StepRule::stage)
                .filter(other -> !other.equals(stage))
                .distinct()
                .map(other -> "xref:%s.adoc#the-task[%s]".formatted(other, other))
                .collect(joining(", "));
        return """
            If you keep the starter's messages and fields, the judge also watches each step of each node.
            If you change them or add messages, the judge names the rules that it could not apply.
            Breaking one of these xref:../docs/how-the-judge-works.adoc#step-rules[step rules] fails the run \
            (`broken rule`):

            """ + items + (earlier.isEmpty() ? "" : "* The step rules of " + earlier + " still hold.\n");
    }
}
