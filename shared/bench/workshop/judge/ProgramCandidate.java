package bench.workshop.judge;

import bench.backend.WireListener;
import bench.check.NodeCheck;
import bench.check.ProcessRunner;
import bench.check.SideBySide;
import bench.check.Target;
import bench.check.VariedRuns;
import bench.run.Trial;
import bench.source.SourceProblem;
import bench.store.ResultsFolder;
import bench.support.UserError;
import bench.workshop.exercise.Exercise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A program in any language, which runs as processes in real time. */
final class ProgramCandidate implements Candidate {

    private final Project project;
    private final ProgramJudge.Launcher launcher;
    private final Target target;
    private final List<RunPlan> plans;
    private final int seedsAtOnce;
    private Optional<ResultsFolder> folder = Optional.empty();

    ProgramCandidate(Exercise exercise, Project project, ProgramJudge.Launcher launcher) {
        this.project = project;
        this.launcher = launcher;
        this.target = new Target(exercise.stage().id(), project.program().path(), Optional.of(exercise.stage()));
        this.plans = RunPlan.of(target, exercise.options());
        this.seedsAtOnce = SideBySide.runs(trials(), Runtime.getRuntime().availableProcessors());
    }

    /** Returns every trial that judging may run. */
    List<Trial> trials() {
        Stream<RunPlan> shortPlans =
                smallRuns().stream().map(run -> RunPlan.of(run, run.seeds().getFirst()));
        return Stream.concat(shortPlans, plans.stream()).map(RunPlan::trial).toList();
    }

    /** Call this before {@link #build}. */
    void keepResultsIn(ResultsFolder results) {
        folder = Optional.of(results);
    }

    @Override
    public Target target() {
        return target;
    }

    @Override
    public List<RunPlan> plans() {
        return plans;
    }

    @Override
    public NodeCheck build() throws SourceProblem {
        if (project.buildCommand().isPresent()) {
            Build.run(project.buildCommand().get());
        }
        try {
            var command = new ArrayList<>(launcher.command(project.program().path()));
            command.addAll(project.program().arguments());
            var runner = new ProcessRunner(command, List.of(), () -> folder, _ -> WireListener.NONE);
            return NodeCheck.processes(target, runner, List.of(), seedsAtOnce);
        } catch (UserError e) {
            throw new SourceProblem(e.getMessage());
        }
    }

    @Override
    public List<VariedRuns> smallRuns() {
        return plans().stream().<VariedRuns>map(ShortenedRun::new).toList();
    }

    /** They would take minutes in real time. */
    @Override
    public List<VariedRuns> stressRuns() {
        return List.of();
    }

    /** The official run takes as many seeds as fit side by side, because they cost no extra time. */
    @Override
    public List<Long> seeds(Step step, RunPlan plan) {
        List<Long> seeds = plan.seeds();
        return switch (step) {
            case COMPILE, SMALL_RUN -> seeds.subList(0, 1);
            case OFFICIAL_RUN -> seeds.subList(0, seedsAtOnce);
            case MORE_SEEDS -> seeds.subList(seedsAtOnce, Math.max(seedsAtOnce, Figure.SEEDS));
        };
    }

    @Override
    public String words() {
        return target.words() + " " + project.program().asOptions();
    }

    @Override
    public boolean mayHaveDamagedJvm() {
        return false;
    }
}
