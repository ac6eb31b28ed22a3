package bench.explain.lines;

import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.source.Guard.NodeEnded;
import bench.source.Mutants;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.workload.Workloads;
import java.util.BitSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import node.Loop;

/** Runs mutants. It counts their work in tasks of the event loop, so that limits mean the same on any machine. */
final class MutantRunner implements Mutants.Controller {
    static final Mutant UNCHANGED = new Mutant(Mutants.ORIGINAL, Mutants.ORIGINAL, null);

    private static final int STEPS_PER_TASK = 100;
    private static final int WORK_PER_RUN = 100;
    private static final int WORK_PER_CLASS_LOAD = 3_000;

    /** The program with one mutation, which is number {@code index} of its site number {@code site}. */
    record Mutant(int site, int index, Mutation mutation) {}

    /** The numbers of the sites that any run has executed. */
    final BitSet reached = new BitSet();

    private final List<Site> sites;
    private final Mutants mutants;
    private final BooleanSupplier isStopped;
    private long earlierWork;
    private Mutant mutant;
    private long maxWork;
    private long steps;
    private Loop loop;

    MutantRunner(NodeSource source, Program program, BooleanSupplier isStopped) throws SourceProblem {
        this.isStopped = isStopped;
        sites = program.sites;
        List<Mutants.Edit> edits = sites.stream().map(Site::edit).toList();
        mutants = new Mutants(source, List.copyOf(program.classes.values()), edits);
    }

    /** Returns the work of all finished runs. */
    long work() {
        return earlierWork + (long) WORK_PER_CLASS_LOAD * mutants.loads();
    }

    /** A run that needs more than {@code maxWork} ends with a node failure. */
    Outcome run(Mutant mutant, Trial trial, long seed, long maxWork) {
        this.mutant = mutant;
        this.maxWork = maxWork;
        steps = 0;
        boolean isInStaticInitialiser = mutant != UNCHANGED
                && sites.get(mutant.site()).method.methodName().equalsString("<clinit>");
        var nodes = mutants.nodes(this, isInStaticInitialiser);
        var workload = Workloads.named(trial.options().workload());
        Outcome outcome = Simulation.run(nodes, workload, trial, seed, null, running -> loop = running);
        earlierWork += WORK_PER_RUN + loop.turns() + steps / STEPS_PER_TASK;
        return outcome;
    }

    @Override
    public int choose(int site) {
        reached.set(site);
        return site == mutant.site() ? mutant.index() : Mutants.ORIGINAL;
    }

    @Override
    public void spend(int more) {
        steps += more;
        if (loop.turns() + steps / STEPS_PER_TASK > maxWork || isStopped.getAsBoolean()) {
            throw new NodeEnded("ran out of steps");
        }
    }
}
