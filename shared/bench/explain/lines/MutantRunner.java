package bench.explain.lines;

import bench.explain.lines.mutation.Mutation;
import bench.explain.lines.mutation.Program;
import bench.explain.lines.mutation.Site;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.source.Guard.NodeEnded;
import bench.source.Mutants;
import bench.source.SourceProblem;
import bench.workload.Workloads;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import node.Loop;

/**
 * Runs a node and its mutants, and counts the work. The unit of work is one task of the event loop, so limits and
 * budgets give the same result on any machine.
 */
final class MutantRunner {
    private static final int STEPS_PER_TASK = 100;
    private static final int WORK_PER_RUN = 100;
    private static final int WORK_PER_CLASS_LOAD = 3_000;

    /** The program with one mutation. {@code site} and {@code index} locate the mutation. */
    record Mutant(int site, int index, Mutation mutation) {}

    /** @param reached the sites that the run executed */
    record Result(Outcome outcome, long work, BitSet reached) {}

    private final List<Site> sites;
    private final Mutants mutants;
    private final BooleanSupplier isStopped;
    private long workInRuns;

    MutantRunner(Program program, BooleanSupplier isStopped) throws SourceProblem {
        this.isStopped = isStopped;
        sites = program.sites().stream()
                .filter(site -> !site.mutations().isEmpty())
                .toList();
        List<Mutants.Edit> edits = sites.stream().map(Site::edit).toList();
        mutants = new Mutants(program.source(), program.classes(), edits);
    }

    /** Returns the mutants that could behave differently in a run of the unchanged node. */
    List<Mutant> reachedBy(Result result) {
        List<Mutant> reached = new ArrayList<>();
        result.reached().stream().forEach(site -> {
            List<Mutation> mutations = sites.get(site).mutations();
            for (int i = 0; i < mutations.size(); i++) {
                reached.add(new Mutant(site, i, mutations.get(i)));
            }
        });
        return reached;
    }

    /** Returns the work of all runs so far. */
    long work() {
        return workInRuns + (long) WORK_PER_CLASS_LOAD * mutants.loads();
    }

    Result runUnchanged(Trial trial, long seed, long maxWork) {
        return run(new Controller(Mutants.ORIGINAL, Mutants.ORIGINAL, maxWork), false, trial, seed);
    }

    /** A run that needs more than {@code maxWork} ends with a node failure. */
    Result run(Mutant mutant, Trial trial, long seed, long maxWork) {
        boolean reload = sites.get(mutant.site()).isInStaticInitialiser();
        return run(new Controller(mutant.site(), mutant.index(), maxWork), reload, trial, seed);
    }

    private Result run(Controller controller, boolean reload, Trial trial, long seed) {
        Outcome outcome = Simulation.run(
                mutants.nodes(controller, reload),
                Workloads.named(trial.options().workload()),
                trial,
                seed,
                null,
                controller::watch);
        workInRuns += WORK_PER_RUN + controller.work();
        return new Result(outcome, controller.work(), controller.reached);
    }

    private final class Controller implements Mutants.Controller {
        private final int site;
        private final int index;
        private final long maxWork;
        private final BitSet reached = new BitSet();
        private Loop loop;
        private long steps;

        Controller(int site, int index, long maxWork) {
            this.site = site;
            this.index = index;
            this.maxWork = maxWork;
        }

        void watch(Loop running) {
            loop = running;
        }

        long work() {
            return loop.turns() + steps / STEPS_PER_TASK;
        }

        @Override
        public int choose(int edit) {
            reached.set(edit);
            return edit == site ? index : Mutants.ORIGINAL;
        }

        @Override
        public void spend(int more) {
            steps += more;
            if (work() > maxWork || isStopped.getAsBoolean()) {
                throw new NodeEnded("ran out of steps");
            }
        }
    }
}
