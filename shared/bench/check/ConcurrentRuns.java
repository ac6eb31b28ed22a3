package bench.check;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * Makes a program's small runs while its main runs go on, because both mostly wait. Starting the nodes is the costly
 * part, so the small runs start one at a time, and only after the nodes of a main run are up.
 */
final class ConcurrentRuns {
    /** Runs that end early if their thread is interrupted. */
    @FunctionalInterface
    interface Job {
        /** @param whenUp to be called, any number of times, once other nodes may start */
        void run(Runnable whenUp);
    }

    private final CountDownLatch mainIsUp = new CountDownLatch(1);
    private final Semaphore turnToStart = new Semaphore(1, true);
    private final Semaphore lanes;

    /** @param lanes how many small runs may be in progress at a time */
    ConcurrentRuns(int lanes) {
        this.lanes = new Semaphore(lanes, true);
    }

    /**
     * Returns when all jobs have ended. If the check is over after one of them, the others are interrupted.
     *
     * @param main must call its {@code whenUp} unless it ends the check
     */
    void run(Job main, List<Job> small, BooleanSupplier isOver) {
        try (var threads = Executors.newCachedThreadPool()) {
            var completions = new ExecutorCompletionService<Void>(threads);
            var jobs = new ArrayList<Future<Void>>();
            jobs.add(completions.submit(() -> main.run(mainIsUp::countDown), null));
            small.forEach(job -> jobs.add(completions.submit(() -> runInTurn(job))));
            try {
                for (int ended = 0; ended < jobs.size() && !isOver.getAsBoolean(); ended++) {
                    completions.take().get();
                }
            } finally {
                jobs.forEach(job -> job.cancel(true));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while nodes were running", e);
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case RuntimeException problem -> throw problem;
                case Error problem -> throw problem;
                default -> throw new IllegalStateException(e.getCause());
            }
        }
    }

    private Void runInTurn(Job job) throws InterruptedException {
        mainIsUp.await();
        lanes.acquire();
        turnToStart.acquire();
        var isUp = new CompletableFuture<Void>();
        isUp.thenRun(turnToStart::release);
        try {
            job.run(() -> isUp.complete(null));
        } finally {
            isUp.complete(null);
            lanes.release();
        }
        return null;
    }
}
