package node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Lets a handler wait until the node's state satisfies a predicate, without polling. The code that changes the state
 * calls {@link #signalAll}:
 *
 * <pre>{@code
 * queueChanged.await(() -> !queue.isEmpty());   // in the consumer
 *
 * queue.add(item);                              // in the producer
 * queueChanged.signalAll();
 * }</pre>
 *
 * <p>Unlike {@code java.util.concurrent.locks.Condition}, it needs no lock, because a node runs one handler at a time.
 * A predicate is evaluated often, also by other tasks, so it must not await, throw or change anything.
 */
public final class Condition {
    private record Waiter(BooleanSupplier predicate, Loop.Await<Void> wakeUp) {}

    private static final class Deadline {
        private boolean hasPassed;
        private boolean isAwaited = true;
    }

    private final Node node;
    private List<Waiter> waiters = new ArrayList<>();

    public Condition(Node node) {
        this.node = node;
    }

    /** Awaits a moment at which {@code predicate} holds. If it holds already, no other handler runs in between. */
    public void await(BooleanSupplier predicate) {
        requireLoop();
        // A task that was woken earlier may make the predicate false again before this one resumes.
        while (!predicate.getAsBoolean()) {
            var waiter = new Waiter(predicate, node.promise());
            waiters.add(waiter);
            waiter.wakeUp().get();
        }
    }

    /**
     * Like {@link #await(BooleanSupplier)}, but gives up after {@code timeout}. It does not wait at all if the timeout
     * is zero or negative.
     *
     * @return whether the predicate holds
     */
    public boolean await(BooleanSupplier predicate, Duration timeout) {
        requireLoop();
        if (timeout.isPositive() && !predicate.getAsBoolean()) {
            var deadline = new Deadline();
            var purpose = new TimerPurpose.ConditionTimeout(this, () -> deadline.isAwaited);
            node.after(timeout, new TimerTask(purpose, () -> {
                deadline.hasPassed = true;
                signalAll();
            }));
            await(() -> deadline.hasPassed || predicate.getAsBoolean());
            deadline.isAwaited = false;
        }
        return predicate.getAsBoolean();
    }

    private void requireLoop() {
        OtherThreads.requireLoop(node.context(), "Condition.await()", ", or let your thread wait for a promise()");
    }

    /**
     * Wakes the tasks whose predicates hold now. They resume in the order in which they began to wait, once the calling
     * task ends or awaits.
     */
    public void signalAll() {
        if (node.context().isOutsideLoop()) {
            node.go(this::signalAll);
            return;
        }
        var stillWaiting = new ArrayList<Waiter>();
        for (var waiter : waiters) {
            if (waiter.predicate().getAsBoolean()) {
                waiter.wakeUp().complete(null);
            } else {
                stillWaiting.add(waiter);
            }
        }
        waiters = stillWaiting;
    }
}
