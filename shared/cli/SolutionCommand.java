package cli;

import bench.report.Excerpt;
import bench.support.ExitCodes;
import bench.support.Shell;
import bench.support.UserError;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import workshop.Design;
import workshop.ExerciseSource;
import workshop.KeptVersion;
import workshop.Workspace;

/** Shows an exercise's reference solution, or copies a design into the workspace. */
@Command(
        name = "solution",
        description =
                "Prints an exercise's reference solution, in a form that can replace your file, or copies a design"
                        + " into your workspace.",
        footer = {
            "",
            "The copy is a kept version, with the code that it builds on. The field guide's examples work too, if their"
                    + " names begin with a stage. Nothing is overwritten."
        },
        exitCodeList = {
            "0:the solution was printed, or the design copied",
            "64:bad command line: an unknown exercise, design or option",
            ExerciseChoice.NO_INPUT_TEXT,
            Bench.IO_ERROR_TEXT
        })
final class SolutionCommand extends Verb {
    @Mixin
    private ExerciseChoice arguments;

    @Override
    public Integer call() {
        arguments.design().ifPresentOrElse(this::copy, this::print);
        return ExitCodes.PASS;
    }

    private void copy(Design design) {
        String stage = design.exercise().id();
        var choice = arguments.resolve(stage);
        Workspace workspace = choice.workspace()
                .orElseThrow(() -> new UserError("there is no workspace here to copy " + design.id()
                        + " into. Create one with: " + choice.launcher() + " start"));
        choice.repairProgress(err());
        KeptVersion version = design.keepIn(workspace);
        workspace.recordSolutionSeen(design.exercise());
        Path here = Path.of("").toAbsolutePath();
        Path file = version.file().toAbsolutePath().normalize();
        String path = (file.startsWith(here) ? here.relativize(file) : file).toString();
        List<String> lines = List.of(
                "Your version \"" + version.name() + "\" is a copy of " + design.id() + ": " + path,
                "Edit it, and then check it or compare it with the solution:",
                "  " + choice.launcher() + " check " + Shell.quoted(path),
                "  " + choice.launcher() + " score --compare " + Shell.quoted(stage + "," + path));
        lines.stream().map(Excerpt::escaped).forEach(out()::println);
    }

    private void print() {
        var choice = arguments.resolve();
        var solution = ExerciseSource.solution(choice.exercise());
        choice.repairProgress(err());
        choice.workspace().ifPresent(workspace -> workspace.recordSolutionSeen(choice.exercise()));
        solution.lines().forEach(out()::println);
    }
}
