package bench.check;

import bench.run.MessageBudget;
import bench.run.Outcome;
import bench.run.Trial;
import java.util.Optional;

/** Performs one run. Simulated nodes, processes and the broker differ only in this. */
@FunctionalInterface
public interface Runner {
    /**
     * Returns the outcome, or nothing if the JVM is shutting down. It has {@link Load#asNote} if the
     * machine was busy, and {@link BusyMachine} decides what follows.
     *
     * @param inspectsNode whether to add the checks that one seed is enough for, such as determinism
     */
    Optional<Outcome> run(Trial trial, long seed, boolean inspectsNode);

    /** @param whenUp may be called, more than once, after the nodes have started */
    default Optional<Outcome> run(Trial trial, long seed, boolean inspectsNode, Runnable whenUp) {
        return run(trial, seed, inspectsNode);
    }

    /** Returns a runner that may stop a run when it has spent the budget. By default, runs stay whole. */
    default Runner within(MessageBudget budget) {
        return this;
    }

    /** Makes a run again whose failure load may explain, with a final wait that makes up for any load. */
    default Optional<Outcome> repeat(Trial trial, long seed, boolean inspectsNode) {
        return run(trial, seed, inspectsNode);
    }

    /** Returns how many small runs may be in progress beside the other runs, or 0 if they must come first. */
    default int smallRunsAtOnce() {
        return 0;
    }

    /** Returns how many runs may be in progress at the same time. */
    default int parallelism() {
        return 1;
    }
}
