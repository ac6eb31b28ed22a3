package workshop.watch;

import bench.regression.TestFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import workshop.ChapterLink;
import workshop.ExerciseSource;
import workshop.RuleText;
import workshop.Status;
import workshop.exercise.Exercise;

/** The texts that the learner can ask for. */
final class Pages {
    private Pages() {}

    static List<Line> task(Exercise exercise, String instruction) {
        var lines = new ArrayList<Line>();
        lines.add(Line.heading("Your task"));
        lines.addAll(Line.allOf(String.join("\n", RuleText.task(exercise))));
        lines.add(Line.BLANK);
        lines.add(Line.aside("The chapter begins with the full specification: " + ChapterLink.ofTask(exercise)));
        lines.add(Line.aside(instruction));
        return lines;
    }

    static List<Line> taskWithRules(Exercise exercise, String instruction) {
        var lines = new ArrayList<>(task(exercise, instruction));
        lines.addAll(section("What is checked", String.join("\n", RuleText.of(exercise))));
        return lines;
    }

    static List<Line> spoilerWarning() {
        String offer = "Press " + Action.EXPLAIN.key() + " for the explanation.";
        return List.of(Line.aside(offer + " It may give the bug away, and so may a report."));
    }

    static List<Line> anomalyHint(String anomaly, String hint) {
        return section("About \"" + anomaly + "\"", hint);
    }

    /** @param number counts from 1 */
    static List<Line> hint(Exercise exercise, int number) {
        List<String> hints = exercise.hints();
        return section("Hint " + number + " of " + hints.size(), hints.get(number - 1));
    }

    static Line afterHints(Exercise exercise, int shown) {
        String end = exercise.hints().isEmpty() ? "This exercise has no hints." : "That was the last hint.";
        return Line.aside(
                shown < exercise.hints().size()
                        ? "Press " + Action.HINT.key() + " again for the next hint."
                        : end + " The chapter has more: " + ChapterLink.of(exercise));
    }

    static Line offerOfHint(Exercise exercise, int shown) {
        return Line.plain(exercise.hintAfter(shown)
                .map(hint -> "  Press " + Action.HINT.key() + " for " + hint + ".")
                .orElseGet(() -> "  No hint is left. The chapter has more."));
    }

    static List<Line> log(List<String> log) {
        if (log.isEmpty()) {
            return List.of(
                    Line.heading("The log is empty"),
                    Line.plain("Call log(\"...\") or write to stderr, and the lines appear here."));
        }
        var lines = new ArrayList<Line>();
        lines.add(Line.heading("The first lines that the nodes logged in the full run"));
        log.forEach(entry -> lines.add(Line.plain(entry)));
        return lines;
    }

    /** Shrinking may have removed everything that logs. Then the page shows the log of the full run. */
    static List<Line> explainedLog(List<String> log, List<String> ofFullRun) {
        var lines = new ArrayList<Line>();
        if (log.isEmpty()) {
            lines.add(Line.aside("The nodes logged nothing in the run that was explained."));
            lines.addAll(log(ofFullRun));
        } else {
            lines.add(Line.heading("The log of the run that was explained"));
            log.forEach(entry -> lines.add(Line.plain(entry)));
        }
        return lines;
    }

    static List<Line> savedElsewhere(Path file, Exercise saved, Exercise open) {
        return List.of(
                Line.plain("You saved " + file.getFileName() + ", but only the open exercise, " + open.id()
                        + ", is judged."),
                Line.plain("To open exercise " + saved.id() + ", press " + Action.LIST.key() + " and choose it."),
                Line.BLANK);
    }

    static List<Line> report(Path file) {
        return section("The report is ready", "Open it in a browser:\n" + file.toUri());
    }

    static Line offerOfCluster() {
        return Line.aside("Press " + Action.CLUSTER.key() + " to play with a cluster of your nodes in the browser.");
    }

    static List<Line> cluster(String message) {
        return section("Play", message);
    }

    static Line offerOfReport() {
        return Line.aside("Press " + Action.REPORT.key() + " for a report in which you can follow any value back.");
    }

    static Line offerOfTest() {
        return Line.aside("Press " + Action.WRITE_TEST.key() + " to write this failure as a JUnit test.");
    }

    static List<Line> savedTest(Path file, String launcher) {
        return section(
                "The failure is saved as a test",
                "It fails until the node is fixed. Run it in your IDE, or with:\n" + TestFile.command(launcher, file));
    }

    static List<Line> solution(Exercise exercise) {
        return section("The reference solution", ExerciseSource.solution(exercise));
    }

    static Screen.Choice choice(Exercise exercise, Status status, boolean missesGoal) {
        String state = switch (status) {
            case NOT_STARTED -> "";
            case STARTED, FAILED -> status.word();
            case PASSED -> missesGoal ? "passed, goal missed" : status.word();
            case CHANGED -> exercise.isAssigned() ? "changed since it passed" : "edited since it passed";
            case MISSING -> "file is missing";
        };
        boolean hasPassed = status == Status.PASSED;
        String text = "%s %-8s %-42s %s"
                .formatted(hasPassed ? "✓" : " ", exercise.id(), exercise.title(), state)
                .stripTrailing();
        return new Screen.Choice(exercise.id(), hasPassed ? Line.success(text) : Line.plain(text));
    }

    private static List<Line> section(String heading, String text) {
        var lines = new ArrayList<Line>();
        lines.add(Line.heading(heading));
        lines.addAll(Line.allOf(text));
        lines.add(Line.BLANK);
        return lines;
    }
}
