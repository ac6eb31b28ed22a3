package bench.source;

import static bench.source.Replaces.Kind.INSTANCE;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import sim.runtime.NodeEnvironment;

/**
 * Java's locks as a simulated node sees them. A node runs one task at a time, so a task that blocks on a lock keeps the
 * holder from ever releasing it. A process would hang there. A simulated node ends at once, with the lines involved.
 *
 * <p>Monitors exist only in {@link HeldLocks}. The real monitor of a class or a string would be shared by all nodes.
 */
public final class SimulatedLocks {
    private SimulatedLocks() {}

    /** Called at the start of a {@code synchronized} block or method. */
    public static void enterMonitor(Object monitor) {
        Objects.requireNonNull(monitor, "cannot synchronize on null");
        if (held().isHeldByAnotherTask(monitor)) {
            throw held().deadlockOn(monitor);
        }
        held().add(monitor);
    }

    /** Called at the end of a {@code synchronized} block or method. */
    public static void exitMonitor(Object monitor) {
        held().remove(monitor);
    }

    @Replaces(Thread.class)
    public static boolean holdsLock(Object monitor) {
        return held().isHeldByCaller(monitor);
    }

    @Replaces(value = Object.class, kind = INSTANCE)
    public static void notify(Object monitor) {
        notifyAll(monitor);
    }

    @Replaces(value = Object.class, kind = INSTANCE)
    public static void notifyAll(Object monitor) {
        // There is no task to wake, because wait() ends the node.
        if (!holdsLock(monitor)) {
            throw new IllegalMonitorStateException("current thread is not owner");
        }
    }

    @Replaces(value = Lock.class, kind = INSTANCE)
    public static void lock(Lock lock) {
        boolean isAcquired = tryLock(lock);
        if (!isAcquired) {
            throw held().deadlockOn(lock);
        }
    }

    @Replaces(value = Lock.class, kind = INSTANCE)
    public static void lockInterruptibly(Lock lock) {
        lock(lock);
    }

    @Replaces(value = Lock.class, kind = INSTANCE)
    public static boolean tryLock(Lock lock) {
        boolean isAcquired = lock.tryLock();
        if (isAcquired) {
            held().add(lock);
        }
        return isAcquired;
    }

    @Replaces(value = Lock.class, kind = INSTANCE)
    public static boolean tryLock(Lock lock, long timeout, TimeUnit unit) {
        if (timeout <= 0) {
            return tryLock(lock);
        }
        lock(lock);
        return true;
    }

    @Replaces(value = Lock.class, kind = INSTANCE)
    public static void unlock(Lock lock) {
        lock.unlock();
        held().remove(lock);
    }

    private static HeldLocks held() {
        return NodeEnvironment.current().attachment(HeldLocks.class, HeldLocks::new);
    }
}
