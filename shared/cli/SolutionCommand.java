package cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import workshop.ExerciseSource;

/** Shows an exercise's reference solution. */
@Command(
        name = "solution",
        description = "Prints an exercise's reference solution, in a form that can replace your file.",
        exitCodeListHeading = Bench.EXIT_CODES,
        exitCodeList = {
            "0:the solution was printed",
            "64:bad command line: an unknown exercise or option",
            ExerciseChoice.NO_INPUT_TEXT,
            Bench.IO_ERROR_TEXT
        },
        mixinStandardHelpOptions = true,
        usageHelpAutoWidth = true)
final class SolutionCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ExerciseChoice arguments;

    @Override
    public Integer call() {
        var choice = arguments.resolve();
        var solution = ExerciseSource.solution(choice.exercise());
        choice.repairProgress(spec.commandLine().getErr());
        choice.workspace().ifPresent(workspace -> workspace.recordSolutionSeen(choice.exercise()));
        solution.lines().forEach(spec.commandLine().getOut()::println);
        return Bench.PASS;
    }
}
