package bench.check;

import bench.run.MessageBudget;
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
        return simulate(trial, seed, inspectsNode, MessageBudget.UNLIMITED);
    }

    @Override
    public Runner within(MessageBudget budget) {
        return (trial, seed, inspectsNode) -> simulate(trial, seed, inspectsNode, budget);
    }

    private Optional<Outcome> simulate(Trial trial, long seed, boolean inspectsNode, MessageBudget budget) {
        return Optional.of(
                inspectsNode
                        ? Simulation.runTwice(nodes, trial, seed, budget)
                        : new Simulation(nodes, trial, seed).within(budget).run());
    }

    @Override
    public int parallelism() {
        return Runtime.getRuntime().availableProcessors();
    }
}
