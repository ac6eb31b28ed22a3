package workshop.judge;

import bench.process.TrialStart;
import bench.support.UserError;
import java.util.List;
import workshop.sandbox.LimitedJvm;
import workshop.sandbox.Sandbox;

/** What a worker process, and the node in it, can reach. */
public enum Isolation {
    /** Everything that the user can. */
    NONE,
    /** Only what the {@link Sandbox} shows. */
    SANDBOX;

    /**
     * Checks that a worker can start, so that no node gets the blame.
     *
     * @throws TrialStart.Failure if its JVM cannot start in the user's environment
     * @throws UserError if the sandbox cannot start
     */
    public void requireStartable() {
        List<String> java = LimitedJvm.command(JudgeWorker.class);
        switch (this) {
            case NONE -> TrialStart.require(java.subList(1, java.size()));
            case SANDBOX -> Sandbox.requireStartable();
        }
    }
}
