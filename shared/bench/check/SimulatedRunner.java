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
    /** Ten quiet minutes are enough for a node that takes a round trip for each operation of a mixed run. */
    private static final double WAIT_FACTOR = 60;

    @Override
    public Optional<Outcome> run(Trial trial, long seed, boolean inspectsNode) {
        return simulate(trial, seed, inspectsNode, MessageBudget.UNLIMITED);
    }

    @Override
    public Runner within(MessageBudget budget) {
        return (trial, seed, inspectsNode) -> simulate(trial, seed, inspectsNode, budget);
    }

    @Override
    public Optional<Outcome> repeat(Trial trial, long seed, boolean inspectsNode) {
        return Optional.of(
                new Simulation(nodes, trial, seed).withFinalWait(WAIT_FACTOR).run());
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
