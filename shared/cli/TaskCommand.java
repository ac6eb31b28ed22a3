package cli;

import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import cli.ExerciseChoice.Choice;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import workshop.CarryForward;
import workshop.ChapterLink;
import workshop.RuleText;
import workshop.Workspace;

/** Shows what an exercise asks for. */
@Command(
        name = "task",
        description = "Shows an exercise's task and rules, and which file to edit.",
        exitCodeList = {
            "0:the task was shown",
            "64:bad command line, or there is no code to carry forward",
            ExerciseChoice.NO_INPUT_TEXT,
            Bench.IO_ERROR_TEXT
        })
final class TaskCommand extends Verb {
    @Mixin
    private ExerciseChoice arguments;

    @Option(
            names = "--carry-forward",
            description = "Begin this exercise with your own code from the previous stage, in place of ours.")
    private boolean carryForward;

    @Override
    public Integer call() {
        var choice = arguments.resolve();
        if (carryForward) {
            carry(choice);
        }
        print(choice.heading());
        print("");
        RuleText.task(choice.exercise()).forEach(this::print);
        print("");
        RuleText.of(choice.exercise()).forEach(this::print);
        print("");
        print("Chapter:   " + ChapterLink.of(choice.exercise()));
        choice.workspace()
                .ifPresentOrElse(
                        workspace -> printFile(choice, workspace),
                        () -> print("Starter:   " + choice.launcher() + " start"));
        return ExitCodes.PASS;
    }

    private void carry(Choice choice) {
        var workspace = choice.workspace()
                .orElseThrow(() -> UserError.ofInput("--carry-forward needs a workspace. Change to yours, or create"
                        + " one with: " + Repository.launcher() + " start"));
        print(new CarryForward(workspace).apply(choice.exercise()));
        print("");
    }

    private void printFile(Choice choice, Workspace workspace) {
        var exercise = choice.exercise();
        print("Your file: " + workspace.file(exercise));
        print("Judge it:  " + exercise.checkCommand(choice.launcher(), workspace.file(exercise)));
        new CarryForward(workspace).source(exercise).ifPresent(source -> {
            print("");
            print("To build on your own code from exercise " + source.id() + ":");
            print("    " + choice.launcher() + " task " + exercise.id() + " --carry-forward");
        });
    }
}
