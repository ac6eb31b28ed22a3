package bench.support;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Lets work that is interrupted, by Ctrl-C for example, end soon and tell what it has: until then the JVM does not end. */
public final class LastWords implements AutoCloseable {
    public static final long LONGEST_SECONDS = 10;

    /** One says it for all: work that is under way may be part of other work. */
    private static final AtomicBoolean HAS_GIVEN_UP = new AtomicBoolean();

    private final CountDownLatch told = new CountDownLatch(1);
    private final Thread hook;

    /** @param stop makes the work end soon; called from another thread */
    public LastWords(Runnable stop) {
        hook = Thread.ofPlatform().unstarted(() -> {
            stop.run();
            await();
        });
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) { // the JVM is ending already
            stop.run();
        }
    }

    private void await() {
        try {
            if (!told.await(LONGEST_SECONDS, TimeUnit.SECONDS) && !HAS_GIVEN_UP.getAndSet(true))
                System.err.println("Interrupted. The current run did not stop in time, so it has no results.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the JVM ends all the same
        }
    }

    /** All is told. */
    @Override
    public void close() {
        told.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is ending, and the hook at work.
        }
    }
}
