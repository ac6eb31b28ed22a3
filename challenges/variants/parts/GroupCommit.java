import node.Condition;
import node.Node;

/**
 * Lets many handlers share one slow action, such as a write to a store.
 *
 * <p>Only one run of the action is in progress at a time. Handlers that arrive during a run cannot rely on it, because
 * it started without their changes, so they all share the next run. Under light load every handler gets its own run at
 * once. Under heavy load the groups grow, and the number of runs stays at one per round trip. Databases flush their
 * logs this way (DeWitt et al., 1984).
 */
final class GroupCommit {
    private final Node node;
    private final Runnable action;
    private final Condition runFinished;

    // Runs are numbered from 1.
    private long lastRequested;
    private long lastStarted;
    private long lastFinished;

    /** @param action may await, and must not throw */
    GroupCommit(Node node, Runnable action) {
        this.node = node;
        this.action = action;
        this.runFinished = new Condition(node);
    }

    /** Awaits the end of a run that starts after this call. */
    void awaitNextRun() {
        boolean isIdle = lastFinished == lastRequested;
        long run = lastStarted + 1;
        lastRequested = run;
        if (isIdle) {
            node.go(this::runWhileRequested);
        }
        runFinished.await(() -> lastFinished >= run);
    }

    private void runWhileRequested() {
        while (lastStarted < lastRequested) {
            lastStarted++;
            action.run();
            lastFinished = lastStarted;
            runFinished.signalAll();
        }
    }
}
