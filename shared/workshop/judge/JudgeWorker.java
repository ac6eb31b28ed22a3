package workshop.judge;

import static java.nio.charset.StandardCharsets.UTF_8;

import bench.run.JvmDefaults;
import bench.source.Watchdog;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import node.Json;
import workshop.sandbox.Confinement;
import workshop.sandbox.Sandbox;

/** The process in which a {@link WarmJudge} runs learners' code. It exits when its connection ends. */
public final class JudgeWorker {
    private static final long CANCEL_INTERVAL_MILLIS = 10;

    /** Always the same thread, because the compiler keeps its open archives per thread. */
    private final ExecutorService judging = Executors.newSingleThreadExecutor();

    private final Connection parent;
    private boolean isCancelled;

    /** The {@link #judging} thread while it runs processes. An interrupt ends them, but would harm the compiler. */
    private Optional<Thread> processRunner = Optional.empty();

    /** Saves an export from judging its submission again. Used on the {@link #judging} thread only. */
    private Optional<Judged> latest = Optional.empty();

    private record Judged(Submission submission, ExerciseCheck judge) {}

    /** Unwinds the runs of a cancelled submission. */
    private static final class Cancelled extends Error {
        private static final long serialVersionUID = 1;
    }

    private JudgeWorker(Connection parent) {
        this.parent = parent;
    }

    /** @param arguments those of the {@link Rendezvous} at which the parent waits */
    public static void main(String[] arguments) {
        if (Sandbox.isInside()) {
            Confinement.forbidLoadingByName();
        }
        JvmDefaults.install(new PrintStream(OutputStream.nullOutputStream(), true, UTF_8));
        try {
            new JudgeWorker(new Connection(() -> Rendezvous.connect(List.of(arguments)))).serve();
        } finally {
            Runtime.getRuntime().halt(0); // A node's threads and shutdown hooks must not keep the process alive.
        }
    }

    private void serve() {
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(this::stopCancelledRuns, 0, CANCEL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        parent.receive(WorkerProtocol.Request.class, message -> {
            switch (message) {
                case WorkerProtocol.Judge request -> {
                    setCancelled(false);
                    judging.execute(() -> handle(request));
                }
                case WorkerProtocol.Cancel _ -> setCancelled(true);
            }
        });
    }

    private synchronized void setCancelled(boolean cancelled) {
        isCancelled = cancelled;
        if (cancelled) {
            processRunner.ifPresent(Thread::interrupt);
        }
    }

    /** Returns whether a cancellation has interrupted this thread. None will from now on. */
    private synchronized boolean stopInterrupts() {
        boolean wasInterrupted = isCancelled && processRunner.isPresent();
        processRunner = Optional.empty();
        Thread.interrupted();
        return wasInterrupted;
    }

    /** Runs repeatedly, because a cancelled submission may start more runs before it notices. */
    private synchronized void stopCancelledRuns() {
        if (isCancelled) {
            Watchdog.cancelAll(new Cancelled());
        }
    }

    private void handle(WorkerProtocol.Judge request) {
        boolean isReusable = false;
        String defect = "";
        try {
            latest = latest.filter(judged ->
                    request.export().isPresent() && judged.submission().equals(request.submission()));
            ExerciseCheck judge = latest.map(Judged::judge).orElseGet(() -> new ExerciseCheck(this::report));
            workUntilCancelled(judge, request);
            isReusable = !judge.mayHaveDamagedJvm();
        } catch (RuntimeException | Error e) {
            defect = "This may be a bug in the judge: " + e;
        }
        Json.MAPPER.clearCaches(); // Otherwise Jackson keeps the classes of every submission loaded.
        setCancelled(false);
        parent.send(new WorkerProtocol.Idle(isReusable, defect)).join();
    }

    private void workUntilCancelled(ExerciseCheck judge, WorkerProtocol.Judge request) {
        try {
            if (latest.isEmpty()) {
                Judgement judgement = judge.judge(request.submission(), request.lastFailure());
                report(new JudgeEvent.Judged(judgement));
                if (request.explains() && judgement instanceof Judgement.Failed) {
                    report(judge.explain());
                }
                latest = Optional.of(new Judged(request.submission(), judge));
            }
            request.export().ifPresent(export -> report(write(export, judge)));
        } catch (Cancelled e) {
            // Nobody is waiting for the rest.
        } catch (RuntimeException e) {
            boolean wasInterrupted = stopInterrupts();
            if (!wasInterrupted) {
                throw e;
            }
        } finally {
            stopInterrupts();
        }
    }

    private static JudgeEvent write(WorkerProtocol.Export export, ExerciseCheck judge) {
        return switch (export) {
            case WorkerProtocol.HtmlFile(String path) -> judge.writeReport(Path.of(path));
            case WorkerProtocol.JUnitFile(String path) -> judge.saveTest(Path.of(path));
        };
    }

    private synchronized void report(JudgeEvent event) {
        if (isCancelled) {
            throw new Cancelled();
        }
        if (event instanceof JudgeEvent.RunsAsProcesses) {
            if (Sandbox.isInside()) {
                Confinement.forbidTracing();
            }
            processRunner = Optional.of(Thread.currentThread());
        }
        parent.send(new WorkerProtocol.Report(event)).join();
    }
}
