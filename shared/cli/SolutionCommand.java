package cli;

import bench.support.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import workshop.ExerciseSource;

/** Shows an exercise's reference solution. */
@Command(
        name = "solution",
        description = "Prints an exercise's reference solution, in a form that can replace your file.",
        exitCodeList = {
            "0:the solution was printed",
            "64:bad command line: an unknown exercise or option",
            ExerciseChoice.NO_INPUT_TEXT,
            Bench.IO_ERROR_TEXT
        })
final class SolutionCommand extends Verb {
    @Mixin
    private ExerciseChoice arguments;

    @Override
    public Integer call() {
        var choice = arguments.resolve();
        var solution = ExerciseSource.solution(choice.exercise());
        choice.repairProgress(err());
        choice.workspace().ifPresent(workspace -> workspace.recordSolutionSeen(choice.exercise()));
        solution.lines().forEach(out()::println);
        return ExitCodes.PASS;
    }
}
