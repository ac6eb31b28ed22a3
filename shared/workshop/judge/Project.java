package workshop.judge;

import bench.check.Program;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import workshop.exercise.Exercise;

/**
 * A learner's solutions in any language.
 *
 * @param buildCommand a shell command that produces the program
 */
public record Project(Program program, Optional<String> buildCommand) {
    private static final String STAGE_PLACEHOLDER = "{stage}";

    /** Returns this project with the exercise's stage in place of each {@code {stage}}. */
    public Project forExercise(Exercise exercise) {
        UnaryOperator<String> fill =
                text -> text.replace(STAGE_PLACEHOLDER, exercise.stage().id());
        var filled = new Program(
                Path.of(fill.apply(program.path().toString())),
                program.arguments().stream().map(fill).toList());
        return new Project(filled, buildCommand.map(fill));
    }
}
