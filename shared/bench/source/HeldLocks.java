package bench.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sim.runtime.NodeEnded;

/** The monitors and {@code Lock}s that the tasks of one node hold. A task keeps its thread while it awaits. */
final class HeldLocks {
    private final List<Hold> holds = new ArrayList<>();

    /** @param acquisition has the stack trace of the line that took the lock */
    private record Hold(Object lock, Thread task, Throwable acquisition) {
        boolean isOfCaller() {
            return task == Thread.currentThread();
        }
    }

    void add(Object lock) {
        holds.add(new Hold(lock, Thread.currentThread(), new Throwable()));
    }

    /** Removes the calling task's innermost hold on {@code lock}. */
    void remove(Object lock) {
        for (int i = holds.size() - 1; i >= 0; i--) {
            if (holds.get(i).lock() == lock && holds.get(i).isOfCaller()) {
                holds.remove(i);
                return;
            }
        }
    }

    boolean isHeldByCaller(Object lock) {
        return holds.stream().anyMatch(hold -> hold.lock() == lock && hold.isOfCaller());
    }

    boolean isHeldByAnotherTask(Object lock) {
        return holds.stream().anyMatch(hold -> hold.lock() == lock && !hold.isOfCaller());
    }

    /** Returns the error for a task that needs {@code lock}, which is taken. */
    NodeEnded deadlockOn(Object lock) {
        String message = holds.stream()
                .filter(hold -> hold.lock() == lock)
                .findFirst()
                .or(() -> holds.stream()
                        .filter(hold -> mayBePair(hold.lock(), lock))
                        .findFirst())
                .map(HeldLocks::describe)
                .orElse(Hazard.WAITING.toString());
        return new NodeEnded(message);
    }

    /** The two halves of a read-write lock exclude each other, but neither has a method that returns the other. */
    private static boolean mayBePair(Object held, Object wanted) {
        return held.getClass() != wanted.getClass()
                && held.getClass().getNestHost() == wanted.getClass().getNestHost();
    }

    private static String describe(Hold hold) {
        String taken = lineOf(hold.acquisition().getStackTrace()).orElse("an unknown line");
        Optional<String> await =
                hold.isOfCaller() ? Optional.empty() : lineOf(hold.task().getStackTrace());
        if (await.isEmpty()) {
            return "has not released the lock that it took at " + taken
                    + "; unlock it in a finally block. The node blocks when it needs the lock again";
        }
        return "holds a lock across an await; use a Mutex instead, as in mutex.run(() -> ...). One task took the lock"
                + " at "
                + taken + " and awaits at " + await.get() + ". Another task needs the lock and blocks the whole node";
    }

    private static Optional<String> lineOf(StackTraceElement[] stack) {
        return Guard.place(stack).map(frame -> frame.getFileName() + ":" + frame.getLineNumber());
    }
}
