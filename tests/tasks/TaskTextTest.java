package tasks;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static testing.Texts.assertContains;

import bench.check.Target;
import bench.run.Stage;
import bench.steps.StepRule;
import bench.task.Rule;
import bench.task.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each chapter shows exactly the rules that decide its verdict. They are copied, because GitHub ignores includes. */
class TaskTextTest {
    private static final boolean REWRITES = System.getenv("WRITE_TASKS") != null;

    static List<String> stages() {
        return Stage.ALL.stream().map(Stage::id).toList();
    }

    @ParameterizedTest
    @MethodSource("stages")
    void theChapterListsItsRules(String stage) throws IOException {
        String link = stage.equals("1") ? "" : "\nThe xref:1.adoc#common-rules[rules of every stage] apply too.\n";
        Task task = Task.of(stage).orElseThrow();
        assertRegion(stage, "rules", task.networkNote() + Rule.listOf(task.ownRules()) + link);
    }

    @ParameterizedTest
    @MethodSource("stages")
    void aTaskWithSeveralNodesSaysThatMessagesCanOvertake(String stage) {
        int nodes = Target.named(stage).trials(List.of()).getFirst().options().nodeCount();

        assertEquals(nodes > 1, Task.of(stage).orElseThrow().networkNote().contains("overtake"));
    }

    static List<String> stagesWithStepRules() {
        return stages().stream()
                .filter(stage -> !StepRule.upTo(stage).isEmpty())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("stagesWithStepRules")
    void theChapterListsItsStepRulesApart(String stage) throws IOException {
        assertRegion(stage, "step-rules", stepRules(stage));
    }

    @Test
    void chapter1ListsTheCommonRules() throws IOException {
        assertRegion("1", "common-rules", Rule.listOf(Task.COMMON_RULES));
    }

    private static void assertRegion(String stage, String tag, String expected) throws IOException {
        Path file = Path.of("challenges", stage + ".adoc");
        String chapter = Files.readString(file);
        String opening = "// tag::" + tag + "[]\n";
        String closing = "// end::" + tag + "[]";
        assertContains(chapter, opening, closing);
        int start = chapter.indexOf(opening) + opening.length();
        int end = chapter.indexOf(closing);
        if (REWRITES) {
            Files.writeString(file, chapter.substring(0, start) + expected + chapter.substring(end));
        } else {
            assertEquals(
                    expected,
                    chapter.substring(start, end),
                    "edit shared/bench/task, and run WRITE_TASKS=1 ./jbang test TaskTextTest");
        }
    }

    private static String stepRules(String stage) {
        List<StepRule> rules = StepRule.upTo(stage);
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
            Breaking one of these xref:../docs/how-the-judge-works.adoc#step-rules[step rules] is a warning \
            (`broken rule`), which stops `watch` and `--strict`:

            """ + items + (earlier.isEmpty() ? "" : "* The step rules of " + earlier + " still hold.\n");
    }
}
