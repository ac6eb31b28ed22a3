package bench.source;

import static bench.source.Replaces.Kind.INSTANCE;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import sim.runtime.NodeEnded;

/**
 * The JDK's calls that block until another thread acts. No other task of a node runs meanwhile, so such a wait can never
 * succeed. A call that can return at once does, and any other ends the node. The {@link Watchdog} catches rarer calls.
 */
public final class BlockingCalls {
    private static final String FOR_FUTURES = "await a promise() or use Parallel.map()";
    private static final String FOR_LATCHES = "use Parallel.forEach() or a node.Condition";
    private static final String FOR_SEMAPHORES = "use a Mutex or a node.Condition";
    private static final String FOR_QUEUES = "use a plain queue and a node.Condition";

    private BlockingCalls() {}

    @Replaces(value = Future.class, kind = INSTANCE)
    public static <T> T get(Future<T> future) throws InterruptedException, ExecutionException {
        requireReady(future.isDone(), "Future.get()", FOR_FUTURES);
        return future.get();
    }

    @Replaces(value = Future.class, kind = INSTANCE)
    public static <T> T get(Future<T> future, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        return timeout > 0 ? get(future) : future.get(timeout, unit);
    }

    @Replaces(value = CompletableFuture.class, kind = INSTANCE)
    public static <T> T join(CompletableFuture<T> future) {
        requireReady(future.isDone(), "CompletableFuture.join()", FOR_FUTURES);
        return future.join();
    }

    @Replaces(value = CountDownLatch.class, kind = INSTANCE)
    public static void await(CountDownLatch latch) {
        requireReady(latch.getCount() == 0, "CountDownLatch.await()", FOR_LATCHES);
    }

    @Replaces(value = CountDownLatch.class, kind = INSTANCE)
    public static boolean await(CountDownLatch latch, long timeout, TimeUnit unit) {
        if (timeout > 0) {
            await(latch);
        }
        return latch.getCount() == 0;
    }

    @Replaces(value = Semaphore.class, kind = INSTANCE)
    public static void acquire(Semaphore semaphore) {
        acquire(semaphore, 1);
    }

    @Replaces(value = Semaphore.class, kind = INSTANCE)
    public static void acquire(Semaphore semaphore, int permits) {
        boolean isAcquired = semaphore.tryAcquire(permits);
        requireReady(isAcquired, "Semaphore.acquire()", FOR_SEMAPHORES);
    }

    @Replaces(value = Semaphore.class, kind = INSTANCE)
    public static void acquireUninterruptibly(Semaphore semaphore) {
        acquire(semaphore);
    }

    @Replaces(value = Semaphore.class, kind = INSTANCE)
    public static boolean tryAcquire(Semaphore semaphore, long timeout, TimeUnit unit) {
        boolean isAcquired = semaphore.tryAcquire();
        requireReady(isAcquired || timeout <= 0, "Semaphore.tryAcquire()", FOR_SEMAPHORES);
        return isAcquired;
    }

    @Replaces(value = BlockingQueue.class, kind = INSTANCE)
    public static <T> T take(BlockingQueue<T> queue) {
        T head = queue.poll();
        requireReady(head != null, "BlockingQueue.take()", FOR_QUEUES);
        return head;
    }

    @Replaces(value = BlockingQueue.class, kind = INSTANCE)
    public static <T> T poll(BlockingQueue<T> queue, long timeout, TimeUnit unit) {
        T head = queue.poll();
        requireReady(head != null || timeout <= 0, "BlockingQueue.poll()", FOR_QUEUES);
        return head;
    }

    @Replaces(value = BlockingQueue.class, kind = INSTANCE)
    public static <T> void put(BlockingQueue<T> queue, T element) {
        boolean isAdded = queue.offer(element);
        requireReady(isAdded, "BlockingQueue.put()", FOR_QUEUES);
    }

    @Replaces(value = BlockingQueue.class, kind = INSTANCE)
    public static <T> boolean offer(BlockingQueue<T> queue, T element, long timeout, TimeUnit unit) {
        boolean isAdded = queue.offer(element);
        requireReady(isAdded || timeout <= 0, "BlockingQueue.offer()", FOR_QUEUES);
        return isAdded;
    }

    private static void requireReady(boolean isReady, String call, String remedy) {
        if (!isReady) {
            throw new NodeEnded("blocks in " + call + ", so none of its handlers can run; " + remedy + " instead");
        }
    }
}
