package workshop;

import bench.run.Stage;
import bench.support.Shell;
import bench.support.WordWrap;
import bench.task.Rule;
import bench.task.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import score.Goal;
import score.Limit;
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
        Task task = Stage.taskOf(stage);
        var rules = new ArrayList<>(task.ownRules());
        if (stage.equals(FIRST_STAGE)) {
            rules.addAll(Task.COMMON_RULES);
        }
        String text = exercise.stage().conditionsText() + Rule.listOf(rules).replace(":\n\n", ":\n");
        text += "\nThe chapter's task defines the terms, and says what each reply promises and in which runs.\n";
        if (!stage.equals(FIRST_STAGE)) {
            text += "The rules of every stage apply too. Exercise " + FIRST_STAGE + " lists them.\n";
        }
        if (!task.stepRules().isEmpty()) {
            text += "The judge also names any step rule that a node breaks. The chapter folds those away, because they"
                    + " give away the solution.\n";
        }
        return wrapped(text.lines().map(RuleText::withoutMarkup));
    }

    /** Returns the task, followed by the options, limits and goals that an assignment adds to the stage. */
    public static List<String> task(Exercise exercise) {
        var added = new ArrayList<String>();
        if (exercise.isAssigned() && !exercise.options().isEmpty()) {
            added.add(BULLET + "The runs have these options: " + Shell.line(exercise.options()));
            Stage.Official first = exercise.stage().runs().getFirst();
            if (!first.with(exercise.options()).limits().equals(first.limits())) {
                added.add(BULLET + "The stage's own limits on messages and latency do not apply.");
            }
        }
        String runs = exercise.stage().runs().size() > 1 ? "first official run" : "official run";
        for (Limit limit : exercise.limits()) {
            added.add(BULLET
                    + "Limit on %s: %s, in every seed of the %s."
                            .formatted(limit.figure().label(), limit.bound(), runs));
        }
        if (!added.isEmpty()) {
            added.addAll(
                    0,
                    List.of(
                            "",
                            "These override the rules of stage "
                                    + exercise.stage().id() + ":"));
        }
        if (exercise.isAssigned()) {
            for (Goal goal : exercise.goals()) {
                added.add("");
                added.add("Goal for %s: %s in the %s. A pass does not need it."
                        .formatted(goal.figure().label(), goal.bound(), runs));
            }
        }
        return wrapped(Stream.concat(exercise.task().lines(), added.stream()));
    }

    private static List<String> wrapped(Stream<String> lines) {
        return lines.flatMap(line -> WRAP.rows(line, line.startsWith(BULLET) ? BULLET.length() : 0).stream())
                .toList();
    }

    private static String withoutMarkup(String asciiDoc) {
        return asciiDoc.replaceFirst("^\\* ", BULLET)
                .replaceAll("xref:[^\\[]+\\[(.+?)]", "$1")
                .replaceAll("\\b_(.+?)_\\b", "$1")
                .replaceAll("[`*]", "");
    }
}
