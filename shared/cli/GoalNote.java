package cli;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.Target;
import bench.plan.Mode;
import bench.run.Stage;
import bench.run.Verdict;
import bench.support.Repository;
import bench.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import score.Goal;
import score.Samples;
import workshop.ChapterLink;
import workshop.ExerciseSource;
import workshop.Workspace;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;
import workshop.sandbox.Sandbox;

/** What {@code check} says below a pass that misses the goal of its exercise. */
final class GoalNote {
    private GoalNote() {}

    /** Returns the lines to print, which are usually none. A sandbox hides the exercises, and so their goals. */
    static List<String> of(CheckResult result) {
        if (result.verdict() != Verdict.PASS || Sandbox.isInside() || !canMissGoal(result.request())) {
            return List.of();
        }
        try {
            Catalog course = Catalog.read(Repository.root());
            Optional<Workspace> workspace = Workspace.find(course);
            return exerciseOf(
                            result.request().target(),
                            workspace.map(Workspace::catalog).orElse(course))
                    .filter(exercise -> !exercise.goals().isEmpty() && measures(result.request(), exercise))
                    .map(exercise -> describe(result, exercise, workspace))
                    .orElse(List.of());
        } catch (UserError e) {
            // A damaged workspace must not turn a pass into an error.
            return ("no goal was checked: " + e.getMessage()).lines().toList();
        }
    }

    /** Tests hold the solutions to their goals, which spares their checks the time to read the exercises. */
    private static boolean canMissGoal(CheckRequest request) {
        Target target = request.target();
        return request.mode() != Mode.STRESS
                && target.stage()
                        .filter(stage -> Stage.find(stage.id()).isPresent()) // The broker has no exercise.
                        .filter(stage -> !target.equals(Target.named(stage.id())))
                        .isPresent();
    }

    /** A workspace's file is named for its exercise. Any other node solves the exercise of its stage. */
    static Optional<Exercise> exerciseOf(Target target, Catalog catalog) {
        String stage = target.stage().orElseThrow().id();
        return catalog.all().stream()
                .filter(exercise -> exercise.stage().id().equals(stage))
                .filter(exercise -> target.file().endsWith(ExerciseSource.className(exercise) + ".java"))
                .findFirst()
                .or(() -> catalog.find(stage));
    }

    /** Other options give other figures, for which the goal was not set. */
    private static boolean measures(CheckRequest request, Exercise exercise) {
        return request.trials()
                .getFirst()
                .options()
                .equals(request.target().trials(exercise.options()).getFirst().options());
    }

    private static List<String> describe(CheckResult result, Exercise exercise, Optional<Workspace> workspace) {
        var lines = new ArrayList<String>();
        for (String miss :
                Goal.missed(exercise.goals(), Samples.of(result.measured()).figures())) {
            lines.add("goal missed: " + miss);
        }
        if (!lines.isEmpty()) {
            lines.add(offerOfHint(exercise, workspace));
        }
        return lines;
    }

    private static String offerOfHint(Exercise exercise, Optional<Workspace> workspace) {
        int shown = workspace
                .map(found -> found.progress().of(exercise.id()).hintsShown())
                .orElse(0);
        String launcher = workspace.map(Workspace::launcher).orElseGet(Repository::launcher);
        return exercise.hintAfter(shown)
                .map(hint -> "for " + hint + ": " + launcher + " hint " + exercise.id())
                .orElseGet(() -> "no hint is left. The chapter has more: " + ChapterLink.of(exercise));
    }
}
