package cli;

import bench.report.Excerpt;
import bench.support.ExitCodes;
import bench.support.UserError;
import cli.ExerciseChoice.Choice;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import workshop.AnomalyHint;

/** Reveals an exercise's hints one at a time. */
@Command(
        name = "hint",
        description = "Shows an exercise's next hint, and advice on its last failure.",
        exitCodeList = {
            "0:the hint was shown",
            "64:bad command line: an unknown exercise or option",
            ExerciseChoice.NO_INPUT_TEXT,
            Bench.IO_ERROR_TEXT
        })
final class HintCommand extends Verb {
    @Mixin
    private ExerciseChoice arguments;

    @Option(
            names = {"-n", "--number"},
            paramLabel = "N",
            description = "Show the first N hints.")
    private Integer number;

    @Override
    public Integer call() {
        var choice = arguments.resolve();
        var hints = choice.exercise().hints();
        int shown = reveal(choice);

        print(choice.heading());
        for (int i = 0; i < shown; i++) {
            printSection("Hint " + (i + 1) + " of " + hints.size(), hints.get(i));
        }
        lastAnomaly(choice)
                .filter(anomaly -> !choice.exercise().isSpoiledBy(anomaly, shown))
                .ifPresent(anomaly -> AnomalyHint.of(choice.catalog(), anomaly)
                        .ifPresent(hint ->
                                printSection("Your last run in watch failed with " + Excerpt.line(anomaly), hint)));
        List<String> missed = choice.workspace()
                .map(workspace -> workspace.missedGoals(choice.exercise()))
                .orElse(List.of());
        if (!missed.isEmpty()) {
            printSection("Your node passed in watch, but misses the goal", String.join("\n", missed));
        }
        out().println();
        out().println(nextStep(choice, shown));
        return ExitCodes.PASS;
    }

    /** Returns how many hints to show, and records that in the workspace if there is one. */
    private int reveal(Choice choice) {
        var exercise = choice.exercise();
        if (exercise.hints().isEmpty()) {
            return 0;
        }
        if (number != null) {
            UserError.unlessBetween("--number", number, 1, exercise.hints().size());
        }
        choice.repairProgress(err());
        if (number == null) {
            return choice.workspace()
                    .map(workspace -> workspace.revealHint(exercise))
                    .orElse(1);
        }
        choice.workspace().ifPresent(workspace -> workspace.recordHintsShown(exercise, number));
        return number;
    }

    private static Optional<String> lastAnomaly(Choice choice) {
        return choice.workspace()
                .flatMap(workspace ->
                        workspace.progress().of(choice.exercise().id()).lastAnomaly());
    }

    private String nextStep(Choice choice, int shown) {
        var exercise = choice.exercise();
        if (shown == exercise.hints().size()) {
            String end = shown == 0 ? "This exercise has no hints." : "That was the last hint.";
            return exercise.hasSolution()
                    ? end + " For the solution: " + choice.launcher() + " solution " + exercise.id()
                    : end;
        }
        boolean continuesByItself = choice.workspace().isPresent() && number == null;
        return "For the next hint: " + choice.launcher() + " hint " + exercise.id()
                + (continuesByItself ? "" : " -n " + (shown + 1));
    }

    private void printSection(String heading, String text) {
        out().println();
        out().println(heading + ":");
        text.lines().forEach(line -> print(("    " + line).stripTrailing()));
    }
}
