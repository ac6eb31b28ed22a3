package workshop.judge;

import bench.check.NodeCheck;
import bench.check.StressRuns;
import bench.check.Target;
import bench.check.VariedRuns;
import bench.run.Trial;
import bench.source.OwnThreads;
import bench.source.SourceProblem;
import java.util.List;
import java.util.Optional;

/** What a {@link StepwiseJudge} judges: a Java node in the simulator, or a program as processes. */
interface Candidate {
    Target target();

    /** Returns a plan for each of the stage's runs. */
    List<RunPlan> plans();

    /** Returns what to judge in place of this candidate, if its code shows that it needs another backend. */
    default Candidate chooseBackend() throws SourceProblem {
        return this;
    }

    /** Returns the threads that keep a Java node out of the simulator. */
    default Optional<OwnThreads> ownThreads() {
        return Optional.empty();
    }

    /** Compiles or builds the node, and returns a check that can run any of the plans. */
    NodeCheck build() throws SourceProblem;

    /** Returns the runs that come before the official ones. */
    List<VariedRuns> smallRuns();

    /** Returns the runs that come after the official ones, if the stage has any. */
    List<VariedRuns> stressRuns();

    /** Returns the stress runs of a plain {@code check} with these options. */
    default List<VariedRuns> stressRuns(List<String> options, StressRuns.Backend backend) {
        if (!target().stage().orElseThrow().isStressed()) {
            return List.of();
        }
        List<Trial> official = plans().stream().map(RunPlan::trial).toList();
        return List.of(new StressRuns(target(), official, options, backend));
    }

    /** Returns the seeds of one of the last two steps. Together, they have at least {@value Figure#SEEDS}. */
    List<Long> seeds(Step step, RunPlan plan);

    /** Returns the arguments that name the node to {@code check}, quoted for a shell. */
    String words();

    /** Whether building may have left a thread running in this JVM, or its heap full. */
    boolean mayHaveDamagedJvm();
}
