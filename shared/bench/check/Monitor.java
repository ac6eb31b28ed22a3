package bench.check;

import bench.plan.Phase;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Connects a running check with its caller: progress goes out, and a request to stop comes in. */
public final class Monitor {
    /** The total of a phase whose length is not known in advance. */
    public static final long UNKNOWN = -1;

    /** A phase has begun, if {@code done} is 0, or another of its runs has finished or been skipped. */
    public record Progress(Phase phase, long done, long total) {}

    private final Consumer<Progress> listener;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();

    /** @param listener is called from any thread */
    public Monitor(Consumer<Progress> listener) {
        this.listener = listener;
    }

    public static Monitor silent() {
        return new Monitor(_ -> {});
    }

    /** Returns a monitor that only counts runs. */
    public static Monitor counting(Runnable afterEachRun) {
        return new Monitor(progress -> {
            if (progress.done() > 0) {
                afterEachRun.run();
            }
        });
    }

    /** Makes the check end soon, with the results that it has, which are never a pass. Any thread may call it. */
    public void stop() {
        stopped.complete(null);
    }

    public boolean isStopped() {
        return stopped.isDone();
    }

    void whenStopped(Runnable action) {
        stopped.thenRun(action);
    }

    /** Announces a phase, and returns what to call with each number of runs that have finished. */
    LongConsumer begin(Phase phase, long total) {
        listener.accept(new Progress(phase, 0, total));
        var done = new AtomicLong();
        return runs -> {
            if (runs > 0) {
                listener.accept(new Progress(phase, done.addAndGet(runs), total));
            }
        };
    }
}
