package cli;

import bench.check.Target;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.Repository;
import bench.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import workshop.Workspace;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;
import workshop.sandbox.GradingWarning;

/** What {@code check} says about a file that grading would refuse, if the file's workspace has an assignment. */
final class MarkNote {
    private MarkNote() {}

    /** Returns the lines to print, which are usually none. */
    static List<String> of(Target target) throws SourceProblem {
        Optional<Path> workspace = Workspace.withAssignmentAround(target.file());
        if (workspace.isEmpty() || target.isAnswer() || target.stage().isEmpty()) {
            return List.of();
        }
        try {
            Catalog catalog = Workspace.catalogOf(workspace.get(), Catalog.read(Repository.root()));
            // Grading uses the assignment's options, whatever this command line says.
            List<Trial> graded = target.trials(
                    GoalNote.exerciseOf(target, catalog).map(Exercise::options).orElse(List.of()));
            return GradingWarning.about(NodeSource.read(target.file()), graded, workspace.get());
        } catch (UserError e) {
            // A damaged assignment must not turn a verdict into an error.
            return ("cannot tell whether this file would get a mark: " + e.getMessage())
                    .lines()
                    .toList();
        }
    }
}
