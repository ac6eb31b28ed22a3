package broker.raft;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;

/** The time at which a wait gives up. For an interrupted thread, every deadline has passed. */
public record Deadline(long nanoTime) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    public static Deadline after(Duration duration) {
        return new Deadline(System.nanoTime() + duration.toNanos());
    }

    public boolean hasPassed() {
        return remainingNanos() <= 0 || Thread.currentThread().isInterrupted();
    }

    /** Waits briefly before the next attempt. */
    public void pause() {
        try {
            Thread.sleep(POLL_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Polls a condition that nobody signals. */
    public void poll(BooleanSupplier condition) {
        while (!condition.getAsBoolean() && !hasPassed()) {
            pause();
        }
    }

    /** Waits for a condition on a monitor that the caller holds. */
    public void waitOn(Object monitor, BooleanSupplier condition) {
        try {
            while (!condition.getAsBoolean() && !hasPassed()) {
                TimeUnit.NANOSECONDS.timedWait(monitor, remainingNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public <T> T get(CompletableFuture<T> future) throws ExecutionException, TimeoutException {
        try {
            return future.get(remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TimeoutException("interrupted");
        }
    }

    public boolean tryLock(Lock lock) {
        try {
            return lock.tryLock(remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private long remainingNanos() {
        return nanoTime - System.nanoTime();
    }
}
