package bench.check;

import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.Nodes;
import java.util.Optional;

/** Runs a compiled Java node in the simulator, on all cores. */
public record SimulatedRunner(NodeSource source, Nodes nodes) implements Runner {
    @Override
    public Optional<Outcome> run(Trial trial, long seed, boolean inspectsNode) {
        if (inspectsNode) {
            return Optional.of(Simulation.runTwice(nodes, trial.workload(), trial, seed));
        }
        return Optional.of(Simulation.run(nodes, trial.workload(), trial, seed));
    }

    @Override
    public int parallelism() {
        return Runtime.getRuntime().availableProcessors();
    }
}
