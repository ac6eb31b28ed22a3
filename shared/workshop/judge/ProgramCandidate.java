package workshop.judge;

import bench.backend.WireListener;
import bench.check.NodeCheck;
import bench.check.ProcessRunner;
import bench.check.Target;
import bench.source.SourceProblem;
import bench.store.ResultsFolder;
import bench.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import workshop.exercise.Exercise;

/** A program in any language, which runs as processes in real time. */
final class ProgramCandidate extends ProcessCandidate {
    private final Project project;
    private final ProgramJudge.Launcher launcher;
    private Optional<ResultsFolder> folder = Optional.empty();

    ProgramCandidate(Exercise exercise, Project project, ProgramJudge.Launcher launcher) {
        super(
                new Target(exercise.stage().id(), project.program().path(), Optional.of(exercise.stage())),
                exercise.options());
        this.project = project;
        this.launcher = launcher;
    }

    /** Call this before {@link #build}. */
    void keepResultsIn(ResultsFolder results) {
        folder = Optional.of(results);
    }

    @Override
    public NodeCheck build() throws SourceProblem {
        if (project.buildCommand().isPresent()) {
            Build.run(project.buildCommand().get());
        }
        try {
            var command = new ArrayList<>(launcher.command(project.program().path()));
            command.addAll(project.program().arguments());
            return check(new ProcessRunner(command, List.of(), () -> folder, _ -> WireListener.NONE));
        } catch (UserError e) {
            throw new SourceProblem(e.getMessage());
        }
    }

    @Override
    public String words() {
        return target().words() + " " + project.program().asOptions();
    }
}
