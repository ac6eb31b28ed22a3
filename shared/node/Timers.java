package node;

import java.time.Duration;
import java.util.function.Supplier;

/** Runs a node's tasks later or repeatedly, and lets them pause. The methods are documented in {@link Node}. */
final class Timers {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    private final NodeContext context;
    private final FailureReports failures;

    Timers(NodeContext context, FailureReports failures) {
        this.context = context;
        this.failures = failures;
    }

    void whenInitialised(Runnable task) {
        if (context.isOutsideLoop()) {
            after(Duration.ZERO, () -> whenInitialised(task));
        } else if (context.isInitialised()) {
            task.run();
        } else {
            context.addInitialTask(task);
        }
    }

    void after(Duration delay, Runnable task) {
        context.requireStarted("go() or after()").after(delay, TimerTask.purposeOf(task), () -> runAndReport(task));
    }

    void every(Duration period, Runnable task) {
        Runnable runAndRepeat = () -> {
            runAndReport(task);
            every(period, task);
        };
        whenInitialised(() -> context.driver().after(period, new TimerPurpose.Periodic(period), runAndRepeat));
    }

    void atMostEvery(Duration period, Runnable task) {
        Runnable runAndRepeat = () -> {
            long startNanos = context.nanoTime();
            runAndReport(task);
            Duration rest = period.minusNanos(context.nanoTime() - startNanos);
            Duration pause = rest.isNegative() ? Duration.ZERO : rest;
            context.driver().after(pause, new TimerPurpose.Periodic(period), () -> atMostEvery(period, task));
        };
        whenInitialised(() -> after(Duration.ZERO, runAndRepeat));
    }

    private void runAndReport(Runnable task) {
        try {
            task.run();
        } catch (Exception | StackOverflowError | AssertionError | LinkageError bug) {
            failures.reportBug(bug);
        }
    }

    void sleep(Duration duration) {
        Loop.Await<Void> end = context.promise();
        context.driver().after(duration, new TimerPurpose.Sleep(), () -> end.complete(null));
        end.get();
    }

    <T> T retry(Supplier<T> attempt) {
        long pauseNanos = FIRST_PAUSE.toNanos();
        while (true) {
            try {
                return attempt.get();
            } catch (RpcError e) {
                if (!e.isWorthAnotherTry()) {
                    throw e;
                }
            }
            long jitterNanos = context.driver().random().nextLong(pauseNanos / 2);
            sleep(Duration.ofNanos(pauseNanos / 2 + jitterNanos));
            pauseNanos = Math.min(2 * pauseNanos, LONGEST_PAUSE.toNanos());
        }
    }
}
