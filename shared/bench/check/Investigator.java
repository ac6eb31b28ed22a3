package bench.check;

import bench.explain.Investigation;
import bench.explain.Investigation.Found;
import bench.explain.WireInvestigation;
import bench.run.Failure;
import bench.source.SourceProblem;
import java.util.Optional;

/** Explains one failure of a {@link NodeCheck}: by re-runs in the simulator, or from the recorded messages. */
public final class Investigator {
    private final Optional<Investigation> simulated;

    Investigator(Optional<NodeCheck.Simulated> node, Runnable afterEachRun) {
        this.simulated = node.map(compiled -> new Investigation(compiled.source(), compiled.nodes(), afterEachRun));
    }

    /**
     * @param failure one that has no {@linkplain bench.explain.Obstacles obstacle}
     * @param replay the command that runs the failing seed again
     * @return nothing if it was stopped too early
     * @throws Investigation.Unrepeatable if a simulated node is not deterministic
     */
    public Optional<Found> investigate(String subject, Failure failure, String replay) throws SourceProblem {
        if (simulated.isPresent()) {
            return simulated.get().investigate(subject, failure, replay);
        }
        return Optional.of(WireInvestigation.investigate(subject, failure, replay));
    }

    /** Makes {@link #investigate} finish soon. Any thread may call it. */
    public void stop() {
        simulated.ifPresent(Investigation::stop);
    }
}
