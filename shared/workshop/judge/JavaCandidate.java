package workshop.judge;

import bench.check.NodeCheck;
import bench.check.SmallRuns;
import bench.check.StressRuns;
import bench.check.Target;
import bench.check.VariedRuns;
import bench.run.Stage;
import bench.run.Strictness;
import bench.source.NodeSource;
import bench.source.OwnThreads;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A Java node, which is compiled in memory and runs in the simulator. */
final class JavaCandidate implements Candidate {
    private final Submission submission;
    private final Target target;
    private boolean mayHaveDamagedJvm;

    JavaCandidate(Submission submission) {
        this.submission = submission;
        Path file = Path.of(submission.file());
        Stage stage = Stage.find(submission.stage()).orElseThrow();
        this.target = new Target(String.valueOf(file.getFileName()), file, Optional.of(stage));
    }

    @Override
    public Target target() {
        return target;
    }

    @Override
    public List<RunPlan> plans() {
        return RunPlan.of(target, submission.options());
    }

    @Override
    public Candidate chooseBackend() throws SourceProblem {
        Optional<OwnThreads> threads = OwnThreads.in(submission.source());
        return threads.isPresent() ? new ThreadedCandidate(target, submission, threads.get()) : this;
    }

    @Override
    public NodeCheck build() throws SourceProblem {
        NodeSource source = submission.source();
        mayHaveDamagedJvm = true; // Loading runs the node's constructor, which may never return.
        NodeCheck check = NodeCheck.simulated(target, source, List.of());
        mayHaveDamagedJvm = !check.simulated().orElseThrow().nodes().hazards().isEmpty();
        return check;
    }

    @Override
    public List<VariedRuns> smallRuns() {
        return List.of(new SmallRuns(target, submission.options(), Strictness.STRICT));
    }

    @Override
    public List<VariedRuns> stressRuns() {
        return stressRuns(submission.options(), StressRuns.Backend.SIMULATOR);
    }

    private boolean isStressed() {
        return target.stage().orElseThrow().isStressed();
    }

    @Override
    public List<Long> seeds(Step step, RunPlan plan) {
        List<Long> seeds = isStressed() ? plan.seeds().subList(0, Figure.SEEDS) : plan.seeds();
        return step == Step.MORE_SEEDS ? seeds.subList(1, seeds.size()) : seeds.subList(0, 1);
    }

    @Override
    public String words() {
        return target.words();
    }

    @Override
    public boolean mayHaveDamagedJvm() {
        return mayHaveDamagedJvm;
    }
}
