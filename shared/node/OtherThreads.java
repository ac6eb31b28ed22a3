package node;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Carries calls from a node's own threads to its loop, so that only the loop touches the kernel's state. This applies
 * to processes only: the simulator cannot replay what another thread does, and fails a node that uses one.
 *
 * <p>On such a thread, the kernel's calls behave as follows:
 *
 * <ul>
 *   <li>{@code send}, {@code go}, {@code after}, {@code every}, a promise's {@code complete} and {@code signalAll} are
 *       handed to the loop, and the thread goes on at once.
 *   <li>{@code rpc}, {@code sleep}, {@code retry}, {@link Parallel}, a promise's {@code get} and {@link Disk#sync} block
 *       the thread until the result arrives. Handlers keep running.
 *   <li>{@code id}, {@code peers}, {@code now}, {@code random}, {@code log}, a {@link ResettableTimer} and the disk's other
 *       calls work as they do in a handler.
 *   <li>{@code on}, {@link Mutex#run} and {@link Condition#await} throw an {@link IllegalStateException}. Make these calls
 *       inside {@code go}.
 * </ul>
 *
 * <p>The best place to start a thread is {@code whenInitialised}. On a thread that a constructor starts, {@code id},
 * {@code nodes}, {@code peers}, {@code send} and {@code rpc} wait for {@code init}, and other calls work only once the node
 * is being served. A handler must never wait for a thread that waits for the kernel, because that blocks the loop.
 */
final class OtherThreads {
    /** A thread that waits for the loop gives up once a handler has blocked the loop for a whole interval. */
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    private static final Duration MAX_CONSTRUCTION = Duration.ofSeconds(8);

    private OtherThreads() {}

    /** Whether the calling thread has to hand its calls to {@code loop}. */
    static boolean isOutside(Loop loop) {
        return loop instanceof RealTimeLoop && !loop.isRunBy(Thread.currentThread());
    }

    /** Wakes the loop to run {@code task}, and returns without waiting for it. One thread's tasks keep their order. */
    static void handOver(Loop loop, Runnable task) {
        ((RealTimeLoop) loop).handOver(task);
    }

    /**
     * Runs {@code task} on the loop, where it may await, and blocks the calling thread until it returns or throws.
     *
     * @throws IllegalStateException if a handler blocks the loop, as it does when it waits for the calling thread.
     *     The task may still run afterwards.
     * @throws CancellationException if the calling thread is interrupted; the task may still run
     */
    static <T> T call(Loop loop, Supplier<T> task) {
        var result = new CompletableFuture<T>();
        handOver(loop, () -> {
            try {
                result.complete(task.get());
            } catch (Loop.Stopped e) {
                throw e;
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        });
        try {
            return await(loop, result);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) e.getCause();
        } catch (InterruptedException _) {
            throw interrupted();
        }
    }

    private static <T> T await(Loop loop, CompletableFuture<T> result) throws ExecutionException, InterruptedException {
        long turnAtProbe = -1;
        while (true) {
            try {
                return result.get(PROBE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException _) {
                if (loop.turns() == turnAtProbe && isBlocked(loop)) {
                    throw refusal("this thread waits for the node, but a handler blocks the node, perhaps by waiting"
                            + " for this thread or for a lock that it holds. In a handler, use Parallel.map() or"
                            + " promise() instead of join() or get(), and hold no lock across rpc()");
                }
                turnAtProbe = loop.turns();
                handOver(loop, () -> {}); // A loop that is merely idle takes a turn now.
            }
        }
    }

    /**
     * Blocks the calling thread until the node has its id.
     *
     * @throws IllegalStateException if the node is not being served, as when its constructor waits for this thread
     */
    static void awaitInitialisation(CountDownLatch initialised, BooleanSupplier isServed) {
        try {
            while (!initialised.await(MAX_CONSTRUCTION.toMillis(), TimeUnit.MILLISECONDS)) {
                if (!isServed.getAsBoolean()) {
                    throw refusal("this thread needs the node's id or its peers, but serve() has not been called."
                            + " Start the thread in whenInitialised(() -> ...)");
                }
            }
        } catch (InterruptedException _) {
            throw interrupted();
        }
    }

    private static CancellationException interrupted() {
        Thread.currentThread().interrupt();
        return new CancellationException("the thread was interrupted while it waited for the node");
    }

    private static boolean isBlocked(Loop loop) {
        return loop.runner()
                .filter(runner -> runner.getState() != Thread.State.RUNNABLE)
                .isPresent();
    }

    /**
     * Throws unless the caller is one of the node's tasks, or its constructor.
     *
     * @param advice what to use on another thread
     */
    static void requireLoop(NodeContext context, String call, String advice) {
        if (context.isOutsideLoop()) {
            throw refusal(call + " works only in a handler or a task of the node, not on a thread of your own. Call it"
                    + " inside go(() -> ...)" + advice);
        }
    }

    /** Logs the exception too, because an executor or a future would keep it to itself. */
    private static IllegalStateException refusal(String message) {
        var refusal = new IllegalStateException(message);
        String caller = Stream.of(refusal.getStackTrace())
                .filter(frame -> !frame.getClassName().startsWith("node.") && frame.getModuleName() == null)
                .findFirst()
                .map(frame -> ", at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
        System.err.println(refusal + caller);
        return refusal;
    }
}
