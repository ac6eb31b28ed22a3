package cli;

import bench.report.Excerpt;
import bench.support.Repository;
import bench.support.UserError;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import workshop.Design;
import workshop.Workspace;
import workshop.exercise.Catalog;
import workshop.exercise.Exercise;

/** The arguments that {@code task}, {@code hint} and {@code solution} share: which exercise, in which workspace. */
final class ExerciseChoice {
    static final String NO_INPUT_TEXT = "66:the workspace cannot be read";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "EXERCISE",
            description = "An exercise, such as 3c. Default: the current one. The verb solution also takes one of"
                    + " the course's designs, such as 3d-tree4.")
    private String id;

    @Option(
            names = "--workspace",
            paramLabel = "DIR",
            description = "The folder with your exercises. Default: the one that you are in, or workshop/.")
    private Path folder;

    /** @param workspace empty if the learner has none */
    record Choice(Catalog catalog, Exercise exercise, Optional<Workspace> workspace) {
        String heading() {
            return "Exercise " + exercise.id() + ": " + exercise.title();
        }

        String launcher() {
            return Excerpt.escaped(workspace.map(Workspace::launcher).orElseGet(Repository::launcher));
        }

        /** Call this before recording anything, so that the learner hears about a damaged progress file. */
        void repairProgress(PrintWriter err) {
            workspace.flatMap(Workspace::repairProgress).map(Excerpt::escaped).ifPresent(err::println);
        }
    }

    /** Returns the design that the argument names instead of an exercise. */
    Optional<Design> design() {
        return Optional.ofNullable(id).flatMap(word -> Design.named(word, catalogOf(workspace()), Repository.root()));
    }

    private Optional<Workspace> workspace() {
        var course = Catalog.read(Repository.root());
        return folder != null ? Optional.of(Workspace.open(folder, course)) : Workspace.find(course);
    }

    private static Catalog catalogOf(Optional<Workspace> workspace) {
        return workspace.map(Workspace::catalog).orElseGet(() -> Catalog.read(Repository.root()));
    }

    Choice resolve() {
        return resolve(id);
    }

    /** @param id null for the current exercise */
    Choice resolve(String id) {
        var workspace = workspace();
        var catalog = catalogOf(workspace);
        if (id != null) {
            Exercise named = catalog.find(id.toLowerCase(Locale.ROOT)).orElseThrow(() -> catalog.noSuchExercise(id));
            return new Choice(catalog, named, workspace);
        }
        var current = workspace
                .map(Workspace::current)
                .orElseThrow(() -> new UserError("there is no workspace here, so there is no current exercise. Name"
                        + " one, such as 3c, or create a workspace with: " + Repository.launcher() + " start"));
        return new Choice(catalog, current, workspace);
    }
}
