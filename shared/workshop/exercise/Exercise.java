package workshop.exercise;

import bench.check.Plan;
import bench.check.RunLimit;
import bench.check.Target;
import bench.run.Stage;
import bench.support.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import score.Goal;
import score.Limit;

/**
 * One exercise of the workshop: a stage to solve, a node with a bug to find, or a task that an instructor has set.
 *
 * @param id what the learner types: a stage's id such as {@code 3c}, or {@code 3c-bug}
 * @param summary the task in one sentence, for a reader who does not know the course
 * @param stage the stage whose runs judge the exercise
 * @param options options of {@code check} that are added to the stage's runs, such as {@code --faults crash}
 * @param limits what the first of those runs may cost
 * @param goals what a node should aim for in that run, although it passes without
 * @param points what a pass is worth
 * @param pointsIfCorrect what a correct node that misses a limit is worth
 * @param starter the file that the learner begins with
 * @param solution a file that passes in the starter's place. An instructor may name one and withhold it.
 * @param task plain text, already wrapped for a terminal
 * @param hints plain texts, from a nudge to the approach
 * @param continues the id of the earlier exercise whose code the learner can carry forward into this one
 * @param anomaly the name of the anomaly for which the starter fails, or an empty string
 */
public record Exercise(
        String id,
        Kind kind,
        String title,
        String summary,
        Stage stage,
        List<String> options,
        List<Limit> limits,
        List<Goal> goals,
        int points,
        int pointsIfCorrect,
        Path starter,
        Optional<Path> solution,
        String task,
        List<String> hints,
        Optional<String> continues,
        String anomaly) {
    /** Where an exercise comes from, and what it asks for. */
    public enum Kind {
        STAGE,
        /** A stage again, with another design. */
        FURTHER,
        FIND_THE_BUG,
        /** An assignment defines it. */
        ASSIGNED
    }

    public Exercise {
        limits = List.copyOf(limits);
        goals = List.copyOf(goals);
        options = List.copyOf(options);
        hints = List.copyOf(hints);
    }

    /** Whether the starter is a complete node in which the learner must find a bug. */
    public boolean isFindTheBug() {
        return kind == Kind.FIND_THE_BUG;
    }

    public boolean isAssigned() {
        return kind == Kind.ASSIGNED;
    }

    /** Returns the name of the page that teaches it, such as {@code 3c}. */
    public String page() {
        return kind == Kind.FURTHER
                ? String.valueOf(solution.orElseThrow().getFileName()).replace(".java", "")
                : stage.id();
    }

    public boolean hasSolution() {
        return solution.filter(Files::exists).isPresent();
    }

    /** Returns the options and limits that a pass depends on, if a corrected assignment can change them. */
    public Optional<String> terms() {
        return isAssigned() ? Optional.of(Shell.portable(RunLimit.addedTo(options, limits))) : Optional.empty();
    }

    /** Returns the {@code check} command that makes the runs of this exercise's grade. */
    public String checkCommand(String launcher, Path file) {
        var words = new ArrayList<>(List.of("check", file.toString()));
        if (!Target.named(stage.id()).hasTask(options)) {
            words.add("--strict");
        }
        words.addAll(RunLimit.addedTo(options, limits));
        if (isAssigned() || !options.isEmpty()) {
            words.add(Plan.ALL_RUNS);
        }
        return launcher + " " + Shell.line(words);
    }

    Exercise worth(int newPoints) {
        return new Exercise(
                id,
                kind,
                title,
                summary,
                stage,
                options,
                limits,
                goals,
                newPoints,
                pointsIfCorrect,
                starter,
                solution,
                task,
                hints,
                continues,
                anomaly);
    }

    /** Returns words such as "hint 2 of 3", or nothing if no hint is left. */
    public Optional<String> hintAfter(int hintsShown) {
        return hintsShown < hints.size()
                ? Optional.of("hint " + (hintsShown + 1) + " of " + hints.size())
                : Optional.empty();
    }

    /** Whether the hint for {@code seenAnomaly} would reveal the bug sooner than the exercise's own hints do. */
    public boolean isSpoiledBy(String seenAnomaly, int hintsShown) {
        return isFindTheBug() && seenAnomaly.equals(anomaly) && hintsShown < hints.size();
    }
}
