package bench.explain.lines;

import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.source.Mutants;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.util.BitSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import node.Loop;
import sim.runtime.NodeEnded;

/** Runs mutants. It counts their work in tasks of the event loop, so that limits mean the same on any machine. */
final class MutantRunner implements Mutants.Controller {
    private static final int STEPS_PER_TASK = 100;
    private static final int WORK_PER_RUN = 100;
    private static final int WORK_PER_CLASS_LOAD = 3_000;

    private final BitSet reached = new BitSet();
    private final List<Site> sites;
    private final Mutants mutants;
    private final BooleanSupplier isStopped;
    private long earlierWork;
    private Mutation mutation;
    private long maxWork;
    private long steps;
    private Loop loop;

    MutantRunner(NodeSource source, Program program, BooleanSupplier isStopped) throws SourceProblem {
        this.isStopped = isStopped;
        sites = program.sites;
        var replacements = sites.stream()
                .map(site -> site.mutations.stream().map(Mutation::replacement).toList());
        mutants = new Mutants(source, List.copyOf(program.classes.values()), replacements.toList(), this);
    }

    /** Returns the mutable sites that have run since the last call. */
    List<Site> takeReached() {
        List<Site> taken = reached.stream().mapToObj(sites::get).toList();
        reached.clear();
        return taken;
    }

    /** Returns the work of all finished runs. */
    long work() {
        return earlierWork + (long) WORK_PER_CLASS_LOAD * mutants.loads();
    }

    /** Runs the node with {@code mutation}, or unchanged if it is null. Past {@code maxWork} the node fails. */
    Outcome run(Mutation mutation, Trial trial, long seed, long maxWork) {
        this.mutation = mutation;
        this.maxWork = maxWork;
        steps = 0;
        var nodes = mutants.nodes(
                mutation != null && mutation.site().method.methodName().equalsString("<clinit>"));
        var workload = trial.workload();
        Outcome outcome = Simulation.run(nodes, workload, trial, seed, null, running -> loop = running);
        earlierWork += WORK_PER_RUN + loop.turns() + steps / STEPS_PER_TASK;
        return outcome;
    }

    @Override
    public int choose(int site) {
        reached.set(site);
        boolean isMutated = mutation != null && mutation.site() == sites.get(site);
        return isMutated ? mutation.site().mutations.indexOf(mutation) : Mutants.ORIGINAL;
    }

    @Override
    public void spend(int more) {
        steps += more;
        if (loop.turns() + steps / STEPS_PER_TASK > maxWork || isStopped.getAsBoolean()) {
            throw new NodeEnded("ran out of steps");
        }
    }
}
