package puzzles;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import node.Loop;
import sim.event.Recorder;
import sim.runtime.NodeEnvironment;

/**
 * A loop whose clock stands still, so that no timer fires unless the reader says so. A node's state then depends only on
 * the order of its own inputs, which lets the explorer merge positions.
 */
final class FrozenTime extends Loop {
    /** Work that takes no longer, such as a disk's sync, is done at once. */
    private static final Duration INSTANT = Duration.ofMillis(10);

    private static final int MAX_TASKS = 100_000;

    private record Due(long nanos, int number, Runnable task) {}

    private final Queue<Due> queue =
            new PriorityQueue<>(Comparator.comparingLong(Due::nanos).thenComparingInt(Due::number));
    private final Recorder recorder;
    private int scheduled;
    private long nowNanos;
    private long horizonNanos;
    private Await<Void> idle;
    private boolean isClosed;
    private Optional<String> slowDisk = Optional.empty();
    private Optional<Runnable> heldSync = Optional.empty();

    FrozenTime(Recorder recorder) {
        this.recorder = recorder;
    }

    /** Awaits the end of all work that is due within {@code duration}. */
    void runFor(Duration duration) {
        horizonNanos += duration.toNanos();
        idle = await(this);
        idle.get();
    }

    @Override
    protected Runnable next() {
        if (scheduled > MAX_TASKS) {
            throw new IllegalStateException("the nodes never come to rest; hold one more type of message");
        }
        if (!isClosed && !queue.isEmpty() && queue.peek().nanos() <= horizonNanos) {
            nowNanos = queue.peek().nanos();
            return queue.remove().task();
        }
        nowNanos = horizonNanos;
        Await<Void> waiting = idle;
        idle = null;
        return waiting == null ? null : () -> waiting.complete(null);
    }

    @Override
    public long nanoTime() {
        return nowNanos;
    }

    @Override
    public void after(long delayNanos, Runnable task) {
        scheduled++;
        boolean isInstant = delayNanos <= INSTANT.toNanos();
        if (isInstant && delayNanos > 0 && isOnSlowDisk()) {
            heldSync = Optional.of(task);
        } else {
            queue.add(new Due(isInstant ? nowNanos : nowNanos + delayNanos, scheduled, task));
        }
    }

    private boolean isOnSlowDisk() {
        return slowDisk.filter(node -> node.equals(NodeEnvironment.current().nodeId()))
                .isPresent();
    }

    /** From now on, this node's syncs wait for {@link #finishSync}. It may have only one under way at a time. */
    void holdSyncsOf(String node) {
        slowDisk = Optional.of(node);
    }

    /** Returns the node whose sync is waiting. */
    Optional<String> syncingNode() {
        return heldSync.flatMap(_ -> slowDisk);
    }

    void finishSync() {
        after(0, heldSync.orElseThrow());
        heldSync = Optional.empty();
    }

    void abandonSyncOf(String node) {
        if (slowDisk.equals(Optional.of(node))) {
            heldSync = Optional.empty();
        }
    }

    /** Stops the nodes. The caller of {@link #runFor} still resumes, to see why. */
    @Override
    public void close() {
        isClosed = true;
    }

    @Override
    protected void awaits() {
        recorder.awaits();
    }

    @Override
    protected void resumes() {
        recorder.resumes();
    }

    @Override
    protected void unwinds() {
        recorder.unwinds();
    }
}
