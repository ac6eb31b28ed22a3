package node;

import java.time.Duration;

/**
 * Runs a task once after a delay, unless it is reset or cancelled first. An election timeout is the classic use:
 *
 * <pre>{@code
 * private final ResettableTimer electionTimer = new ResettableTimer(this, this::startElection);
 *
 * electionTimer.reset(ofMillis(300));   // on every heartbeat
 * electionTimer.cancel();               // on becoming the leader
 * }</pre>
 *
 * <p>A new timer is not running. It measures time as {@link MonotonicClock} does, so a wrong wall clock does not
 * affect it. In a process, any thread may reset or cancel it.
 */
public final class ResettableTimer {
    private final Node node;
    private final Runnable task;

    /** Changes with every reset and cancellation, so that an earlier deadline can tell that it is obsolete. */
    private long generation;

    private boolean isRunning;

    /** The task may await, and may reset this timer. */
    public ResettableTimer(Node node, Runnable task) {
        this.node = node;
        this.task = task;
    }

    /** Starts the timer, or moves its deadline if it is running: the task runs once, {@code delay} from now. */
    public synchronized void reset(Duration delay) {
        node.context().requireStarted("ResettableTimer.reset()");
        generation++;
        isRunning = true;
        long deadline = generation;
        var purpose = new TimerPurpose.Resettable(this, () -> deadline == generation);
        node.after(delay, new TimerTask(purpose, () -> fire(deadline)));
    }

    /** Stops the timer. A task that has already begun is not interrupted. */
    public synchronized void cancel() {
        generation++;
        isRunning = false;
    }

    /** Whether the task is still to come. */
    public synchronized boolean isRunning() {
        return isRunning;
    }

    private void fire(long deadline) {
        boolean hasExpired = expire(deadline);
        if (hasExpired) {
            task.run();
        }
    }

    private synchronized boolean expire(long deadline) {
        if (deadline != generation) {
            return false;
        }
        isRunning = false;
        return true;
    }
}
