package cli;

import bench.report.Excerpt;
import bench.support.Repository;
import bench.support.Shell;
import bench.support.UserError;
import cli.ExerciseChoice.Choice;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import workshop.CarryForward;
import workshop.ChapterLink;
import workshop.Workspace;

/** Shows what an exercise asks for. */
@Command(
        name = "task",
        description = "Shows an exercise's task, and which file to edit.",
        exitCodeListHeading = Bench.EXIT_CODES,
        exitCodeList = {
            "0:the task was shown",
            "64:bad command line, or there is no code to carry forward",
            ExerciseChoice.NO_INPUT_TEXT,
            Bench.IO_ERROR_TEXT
        },
        mixinStandardHelpOptions = true,
        usageHelpAutoWidth = true)
final class TaskCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ExerciseChoice arguments;

    @Option(
            names = "--carry-forward",
            description = "Replace the untouched starter with your code from the stage that this one builds on.")
    private boolean carryForward;

    @Override
    public Integer call() {
        var choice = arguments.resolve();
        if (carryForward) {
            carry(choice);
        }
        print(choice.heading());
        print("");
        choice.exercise().task().lines().forEach(this::print);
        print("");
        print("Chapter:   " + ChapterLink.of(choice.exercise()));
        choice.workspace()
                .ifPresentOrElse(
                        workspace -> printFile(choice, workspace),
                        () -> print("Starter:   " + choice.launcher() + " start"));
        return Bench.PASS;
    }

    private void carry(Choice choice) {
        var workspace = choice.workspace()
                .orElseThrow(() -> UserError.ofInput("--carry-forward needs a workspace. Change to yours, or create"
                        + " one with: " + Repository.launcher() + " start"));
        var source = new CarryForward(workspace).apply(choice.exercise());
        print("Copied your code from " + workspace.file(source) + " to " + workspace.file(choice.exercise()) + ".");
        print("");
    }

    private void printFile(Choice choice, Workspace workspace) {
        var exercise = choice.exercise();
        var file = workspace.file(exercise).toString();
        var checkArguments = Stream.concat(Stream.of(file, "--strict"), exercise.options().stream())
                .map(Shell::quoted)
                .collect(Collectors.joining(" "));
        print("Your file: " + file);
        print("Judge it:  " + choice.launcher() + " check " + checkArguments);
        new CarryForward(workspace).source(exercise).ifPresent(source -> {
            print("");
            print("To begin with your code from exercise " + source.id() + " instead of the starter:");
            print("    " + choice.launcher() + " task " + exercise.id() + " --carry-forward");
        });
    }

    private void print(String line) {
        spec.commandLine().getOut().println(Excerpt.escaped(line));
    }
}
