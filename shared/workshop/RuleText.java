package workshop;

import bench.steps.StepRule;
import bench.support.WordWrap;
import bench.task.Rule;
import bench.task.Task;
import java.util.ArrayList;
import java.util.List;
import workshop.exercise.Exercise;

/** The rules of an exercise's stage, for a terminal. They are the list that the chapter folds away. */
public final class RuleText {
    /** The width of the other texts of an exercise. */
    private static final WordWrap WRAP = new WordWrap(76);

    private static final String BULLET = "- ";
    private static final String FIRST_STAGE = "1";

    private RuleText() {}

    /** Returns wrapped lines. Step rules are only mentioned, because they give away the solution. */
    public static List<String> of(Exercise exercise) {
        String stage = exercise.stage().id();
        Task task = Task.of(stage).orElseThrow();
        var rules = new ArrayList<>(task.ownRules());
        if (stage.equals(FIRST_STAGE)) {
            rules.addAll(Task.COMMON_RULES);
        }
        String text = task.networkNote() + Rule.listOf(rules).replace(":\n\n", ":\n");
        text += "\nThe chapter's task defines the terms, and says what each reply promises and in which runs.\n";
        if (!stage.equals(FIRST_STAGE)) {
            text += "The rules of every stage apply too. Exercise " + FIRST_STAGE + " lists them.\n";
        }
        if (!StepRule.upTo(stage).isEmpty()) {
            text += "The judge also names any step rule that a node breaks. The chapter folds those away, because they"
                    + " give away the solution.\n";
        }
        return text.lines()
                .map(RuleText::withoutMarkup)
                .flatMap(line -> WRAP.rows(line, line.startsWith(BULLET) ? BULLET.length() : 0).stream())
                .toList();
    }

    private static String withoutMarkup(String asciiDoc) {
        return asciiDoc.replaceFirst("^\\* ", BULLET)
                .replaceAll("xref:[^\\[]+\\[(.+?)]", "$1")
                .replaceAll("\\b_(.+?)_\\b", "$1")
                .replaceAll("[`*]", "");
    }
}
