package workshop.judge;

import bench.check.NodeCheck;
import bench.check.ProcessRunner;
import bench.check.SideBySide;
import bench.check.StressRuns;
import bench.check.Target;
import bench.check.VariedRuns;
import bench.run.Trial;
import java.util.List;
import java.util.stream.Stream;

/** A node that runs as processes. Every run takes real time, so it gets fewer runs than a simulated node. */
abstract class ProcessCandidate implements Candidate {
    private final Target target;
    private final List<RunPlan> plans;
    private final int seedsAtOnce;

    ProcessCandidate(Target target, List<String> options) {
        this.target = target;
        this.plans = RunPlan.of(target, options);
        this.seedsAtOnce = SideBySide.runs(trials(), Runtime.getRuntime().availableProcessors());
    }

    /** Returns every trial that judging may run. */
    final List<Trial> trials() {
        Stream<RunPlan> shortPlans =
                smallRuns().stream().map(run -> RunPlan.of(run, run.seeds().getFirst()));
        return Stream.concat(shortPlans, plans.stream()).map(RunPlan::trial).toList();
    }

    final NodeCheck check(ProcessRunner runner) {
        return NodeCheck.processes(target, runner, List.of(), seedsAtOnce);
    }

    @Override
    public final Target target() {
        return target;
    }

    @Override
    public final List<RunPlan> plans() {
        return plans;
    }

    @Override
    public final List<VariedRuns> smallRuns() {
        return plans.stream().<VariedRuns>map(ShortenedRun::new).toList();
    }

    /** They take minutes in real time, but without them a node could pass stage 8 without replicating anything. */
    @Override
    public final List<VariedRuns> stressRuns() {
        return stressRuns(plans.getFirst().options(), StressRuns.Backend.PROCESSES);
    }

    /** The official run takes as many seeds as fit side by side, because they cost no extra time. */
    @Override
    public final List<Long> seeds(Step step, RunPlan plan) {
        List<Long> seeds = plan.seeds();
        return switch (step) {
            case COMPILE, SMALL_RUN -> seeds.subList(0, 1);
            case OFFICIAL_RUN -> seeds.subList(0, seedsAtOnce);
            case MORE_SEEDS -> seeds.subList(seedsAtOnce, Math.max(seedsAtOnce, Figure.SEEDS));
        };
    }

    @Override
    public final boolean mayHaveDamagedJvm() {
        return false;
    }
}
