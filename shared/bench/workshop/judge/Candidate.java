package bench.workshop.judge;

import bench.check.NodeCheck;
import bench.check.Target;
import bench.source.SourceProblem;
import java.util.List;
import java.util.Optional;

/** What a {@link StepwiseJudge} judges: a Java node in the simulator, or a program as processes. */
interface Candidate {
    Target target();

    /** Returns a plan for each of the stage's runs. */
    List<RunPlan> plans();

    /** Compiles or builds the node, and returns a check that can run any of the plans. */
    NodeCheck build() throws SourceProblem;

    /** Returns the short run of a plan, if it needs one. */
    Optional<RunPlan> shortened(RunPlan plan);

    /** Returns the seeds of a step. Together, the last two steps have at least {@value Figure#SEEDS}. */
    List<Long> seeds(Step step, RunPlan plan);

    /** Returns the arguments that name the node to {@code check}, quoted for a shell. */
    String words();

    /** Whether building may have left a thread running in this JVM, or its heap full. */
    boolean mayHaveDamagedJvm();
}
