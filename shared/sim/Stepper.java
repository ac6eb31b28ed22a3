package sim;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import jdk.management.VirtualThreadSchedulerMXBean;
import node.Loop;
import sim.engine.VirtualTime;

/**
 * Lets a test's thread drive a loop in virtual time. The two take turns: the test hands the loop one task and waits,
 * and when that task has finished, the loop stands still between two steps until it gets the next one. A <i>step</i> is
 * one message or timer, together with the waiting tasks that it wakes.
 */
final class Stepper {
    /** Thrown to the test if the loop ends before its task has finished. */
    static final class Ended extends RuntimeException {
        private static final long serialVersionUID = 1;

        Ended(Throwable cause) {
            super(cause);
        }
    }

    private record Waiter(BooleanSupplier condition, long deadlineNanos, Loop.Await<Void> wakeUp) {}

    /** Makes the loop resume the tasks that have been woken, before it takes the next step. */
    private static final Runnable RESUME_WOKEN = () -> {};

    private final VirtualTime time;
    private final Runnable afterEachStep;
    private final List<Waiter> waiters = new ArrayList<>();
    private final Semaphore testsTurn = new Semaphore(0);
    private final Semaphore loopsTurn = new Semaphore(0);
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private Runnable nextTask;
    private boolean isTaskRunning;
    private boolean isAbandoned;

    /** Starts the loop, which does nothing until the first call of {@link #evaluate}. */
    Stepper(VirtualTime time, Runnable afterEachStep) {
        this.time = time;
        this.afterEachStep = afterEachStep;
        time.beforeEachStep(this::betweenSteps);
        Thread.ofVirtual().name("simulation").start(this::runLoop);
        testsTurn.acquireUninterruptibly();
    }

    private void runLoop() {
        try {
            time.run();
            end.complete(null);
        } catch (Throwable e) {
            end.completeExceptionally(e);
        }
        testsTurn.release();
    }

    /** Runs a task on the loop, and returns or throws what it does. A task of the loop may call this too. */
    <T> T evaluate(Supplier<T> task) {
        if (time.isRunBy(Thread.currentThread())) {
            return task.get();
        }
        var result = new CompletableFuture<T>();
        if (!end.isDone() && !isAbandoned) {
            isTaskRunning = true;
            handOver(() -> complete(result, task));
        }
        if (!result.isDone()) {
            throw new Ended(end.isCompletedExceptionally() ? end.exceptionNow() : null);
        }
        return valueOf(result);
    }

    private <T> void complete(CompletableFuture<T> result, Supplier<T> task) {
        try {
            result.complete(task.get());
        } catch (Loop.Stopped e) {
            throw e;
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(new ExecutionException(e));
        } finally {
            isTaskRunning = false;
        }
    }

    private static <T> T valueOf(CompletableFuture<T> result) {
        if (!result.isCompletedExceptionally()) {
            return result.resultNow();
        }
        Throwable thrown = result.exceptionNow().getCause();
        if (thrown instanceof Error error) {
            throw error;
        }
        throw (RuntimeException) thrown;
    }

    private void handOver(Runnable task) {
        nextTask = task;
        loopsTurn.release();
        try {
            testsTurn.acquire();
        } catch (InterruptedException e) {
            isAbandoned = true;
            time.cancel(new Error("the test was interrupted"));
            loopsTurn.release();
            replaceCarrierThread();
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while the simulation was running");
        }
    }

    /** A node in an endless loop keeps its carrier thread for good, and later tests would find none left. */
    private static synchronized void replaceCarrierThread() {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        scheduler.setParallelism(scheduler.getParallelism() + 1);
    }

    /**
     * Lets time pass until {@code condition} holds after a step, or until no step is left up to the deadline. Only for
     * tasks of the loop.
     *
     * @return whether the condition holds
     */
    boolean await(BooleanSupplier condition, long deadlineNanos) {
        if (condition.getAsBoolean()) {
            return true;
        }
        var waiter = new Waiter(condition, deadlineNanos, time.await(this));
        waiters.add(waiter);
        waiter.wakeUp().get();
        return condition.getAsBoolean();
    }

    /** Returns a task that runs before the next step, or null to take that step now. */
    private Runnable betweenSteps() {
        afterEachStep.run();
        if (time.isClosed()) {
            return null;
        }
        if (!isTaskRunning) {
            testsTurn.release();
            loopsTurn.acquireUninterruptibly();
            return isAbandoned ? RESUME_WOKEN : nextTask;
        }
        return wakeWaiter() ? RESUME_WOKEN : null;
    }

    private boolean wakeWaiter() {
        Waiter earliest = null;
        for (Waiter waiter : waiters) {
            if (holdsOrThrows(waiter.condition())) {
                wake(waiter);
                return true;
            }
            if (earliest == null || waiter.deadlineNanos() < earliest.deadlineNanos()) {
                earliest = waiter;
            }
        }
        if (earliest == null || time.hasStepUntil(earliest.deadlineNanos())) {
            return false;
        }
        time.skipTo(earliest.deadlineNanos());
        wake(earliest);
        return true;
    }

    /** The waiter evaluates its condition again, and then an exception reaches the test. */
    private static boolean holdsOrThrows(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (RuntimeException | AssertionError _) {
            return true;
        }
    }

    private void wake(Waiter waiter) {
        waiters.remove(waiter);
        waiter.wakeUp().complete(null);
    }

    /** Ends the loop and all its tasks. */
    void close() {
        if (!end.isDone() && !isAbandoned) {
            handOver(time::close);
        }
    }
}
