package workshop.judge;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import workshop.judge.Judgement.Aborted;

/**
 * Judges one submission at a time in a worker process, which stays alive so that the compiler and the simulator stay
 * JIT-compiled. Java cannot stop a thread, so a worker that a node may have damaged is killed and replaced.
 */
public final class WarmJudge implements AutoCloseable {
    /** A cancelled run normally stops within milliseconds. One that does not is stuck in the node's code. */
    private static final Duration CANCEL_GRACE = Duration.ofMillis(1_500);

    /** The compiler cannot be cancelled, and waiting for it is cheaper than starting a cold one. */
    private static final Duration CANCEL_GRACE_WHILE_COMPILING = Duration.ofSeconds(15);

    /** Ends a node that makes progress, but so slowly that judging would take hours. */
    private static final Duration MAX_CPU_TIME = Duration.ofMinutes(3);

    /** A grader's machine may be slower than the one on which the node passed. */
    private static final Duration MAX_CPU_TIME_TO_VERIFY = MAX_CPU_TIME.multipliedBy(4);

    private static final Aborted CANCELLED = new Aborted("The run was cancelled.");

    private static final long INSPECTION_INTERVAL_MILLIS = 250;

    /** Keeps a replacement worker busy with loading the compiler while the learner reads the verdict. */
    private static final Submission WARM_UP = new Submission("1", List.of(), "WarmUp.java", """
        class WarmUp extends node.Node {
            record Echo(tools.jackson.databind.JsonNode echo) implements node.Request<EchoOk> {}

            record EchoOk(tools.jackson.databind.JsonNode echo) {}

            WarmUp() {
                on(Echo.class, request -> new EchoOk(request.echo()));
            }
        }
        """);

    private final ScheduledExecutorService inspector = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("judge-inspector").factory());

    private final Path directory;
    private final Isolation isolation;

    // Each of these is null while there is none.
    private WorkerProcess worker;
    private Job running;
    private Job waiting;

    /** By file, the run that failed last, unless the file has passed since. */
    private final Map<String, FailedSeed> lastFailures = new HashMap<>();

    private final Queue<Job> waitingExports = new ArrayDeque<>();

    /** A submission and how far it has got. */
    private static final class Job {
        final WorkerProtocol.Judge request;
        final Consumer<JudgeEvent> listener;
        Duration cpuTimeAtStart = Duration.ZERO;
        boolean isCompiling;
        boolean owesVerdict;
        boolean owesExplanation;
        boolean owesExport;
        OptionalLong killAtNanos = OptionalLong.empty();

        Job(WorkerProtocol.Judge request, Consumer<JudgeEvent> listener) {
            this.request = request;
            this.listener = listener;
            this.owesExport = request.export().isPresent();
            this.owesVerdict = !owesExport;
            this.isCompiling = !owesExport;
        }

        boolean isCancelled() {
            return killAtNanos.isPresent();
        }

        void report(JudgeEvent event) {
            switch (event) {
                case JudgeEvent.Progressed progressed -> isCompiling = progressed.step() == Step.COMPILE;
                case JudgeEvent.RunsAsProcesses _ -> isCompiling = true; // Building the executable comes next.
                case JudgeEvent.WouldGetNoMark _, JudgeEvent.Rechecked _ -> {}
                case JudgeEvent.Judged(Judgement judgement) -> {
                    owesVerdict = false;
                    owesExplanation = request.explains() && judgement instanceof Judgement.Failed;
                }
                case JudgeEvent.Explained _, JudgeEvent.Finished _ -> owesExplanation = false;
                case JudgeEvent.ReportWritten _, JudgeEvent.TestSaved _, JudgeEvent.NotWritten _ -> owesExport = false;
            }
            if (!isCancelled()) {
                listener.accept(event);
            }
        }

        /** Reports the end, and gives {@code end} in place of anything that is still owed. */
        void finish(Aborted end) {
            if (owesVerdict) {
                report(new JudgeEvent.Judged(end));
            }
            if (owesExplanation) {
                report(new JudgeEvent.Explained(List.of("No explanation. " + end.message()), Optional.empty()));
            }
            if (owesExport) {
                report(new JudgeEvent.NotWritten(end.message()));
            }
            report(new JudgeEvent.Finished());
        }
    }

    /** A verdict, and the lines that explain it if it is a failure and they were asked for. */
    public record Result(Judgement judgement, List<String> explanation, boolean ranAsProcesses) {}

    public WarmJudge() {
        Isolation.NONE.requireStartable();
        this(Path.of(""), Isolation.NONE);
    }

    /**
     * Call {@link Isolation#requireStartable} first, once for all judges.
     *
     * @param directory the worker's working directory, which the paths of submissions are relative to
     */
    public WarmJudge(Path directory, Isolation isolation) {
        this.directory = directory;
        this.isolation = isolation;
        inspector.scheduleWithFixedDelay(this::inspect, 0, INSPECTION_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Judges a submission and waits for the verdict. Do not submit anything else meanwhile. */
    public Judgement judge(Submission submission) {
        var verdict = new CompletableFuture<Judgement>();
        submit(submission, false, event -> {
            if (event instanceof JudgeEvent.Judged(Judgement judgement)) {
                verdict.complete(judgement);
            }
        });
        return verdict.join();
    }

    /** Like {@link #judge(Submission)}, but also waits for the explanation of a failure if {@code explains}. */
    public Result judge(Submission submission, boolean explains) {
        var verdict = new CompletableFuture<Judgement>();
        var explanation = new CompletableFuture<List<String>>();
        var ranAsProcesses = new AtomicBoolean();
        submit(submission, explains, event -> {
            switch (event) {
                case JudgeEvent.RunsAsProcesses _ -> ranAsProcesses.set(true);
                case JudgeEvent.Judged(Judgement judgement) -> verdict.complete(judgement);
                case JudgeEvent.Explained explained -> explanation.complete(explained.lines());
                case JudgeEvent.Finished _ -> explanation.complete(List.of());
                default -> {}
            }
        });
        return new Result(verdict.join(), explanation.join(), ranAsProcesses.get());
    }

    /**
     * Cancels the previous submission, whose listener hears nothing more, and judges this one.
     *
     * @param explains whether to explain a failure after reporting it
     * @param listener is called from any thread, and must not block or call this judge
     */
    public synchronized void submit(Submission submission, boolean explains, Consumer<JudgeEvent> listener) {
        cancel();
        waiting = job(submission, explains, Optional.empty(), listener);
        startWaitingJob();
    }

    /**
     * Writes the HTML report of the latest submission once that has been judged. If its worker has been replaced since,
     * the submission is judged again, and the listener hears about that too.
     */
    public void writeReport(Submission latest, Path file, Consumer<JudgeEvent> listener) {
        export(latest, new WorkerProtocol.HtmlFile(file.toAbsolutePath().toString()), listener);
    }

    /** Saves the failure of the latest submission as a JUnit test, in the way that {@link #writeReport} works. */
    public void saveTest(Submission latest, Path file, Consumer<JudgeEvent> listener) {
        export(latest, new WorkerProtocol.JUnitFile(file.toAbsolutePath().toString()), listener);
    }

    private synchronized void export(Submission latest, WorkerProtocol.Export export, Consumer<JudgeEvent> listener) {
        waitingExports.add(job(latest, true, Optional.of(export), listener));
        startWaitingJob();
    }

    private Job job(
            Submission submission,
            boolean explains,
            Optional<WorkerProtocol.Export> export,
            Consumer<JudgeEvent> listener) {
        var request = new WorkerProtocol.Judge(
                submission, explains, Optional.ofNullable(lastFailures.get(submission.file())), export);
        return new Job(request, listener.andThen(event -> {
            if (event instanceof JudgeEvent.Judged(Judgement.Failed failed)) {
                lastFailures.put(submission.file(), failed.seed());
            } else if (event instanceof JudgeEvent.Judged(Judgement.Passed _)) {
                lastFailures.remove(submission.file());
            }
        }));
    }

    /** Cancels the current submission, if there is one. */
    public synchronized void cancel() {
        waiting = null;
        waitingExports.clear();
        if (running != null && !running.isCancelled()) {
            Duration grace = running.isCompiling ? CANCEL_GRACE_WHILE_COMPILING : CANCEL_GRACE;
            running.killAtNanos = OptionalLong.of(System.nanoTime() + grace.toNanos());
            worker.send(new WorkerProtocol.Cancel());
        }
    }

    /** The id of the current worker process, if there is one. */
    synchronized OptionalLong workerPid() {
        return worker == null ? OptionalLong.empty() : OptionalLong.of(worker.pid());
    }

    private void startWaitingJob() {
        if (running == null && waiting == null) {
            waiting = waitingExports.poll();
        }
        if (running != null || waiting == null) {
            return;
        }
        Job job = waiting;
        waiting = null;
        if (worker == null) {
            try {
                worker = WorkerProcess.start(directory, isolation, new Replies());
            } catch (IOException e) {
                job.finish(new Aborted("The judge's process cannot be started: " + e.getMessage()));
                return;
            }
        }
        running = job;
        job.cpuTimeAtStart = worker.cpuTime();
        worker.send(job.request);
    }

    private synchronized void inspect() {
        if (running == null) {
            return;
        }
        Duration maxCpuTime = running.request.submission().isGraded() ? MAX_CPU_TIME_TO_VERIFY : MAX_CPU_TIME;
        if (running.isCancelled() && System.nanoTime() - running.killAtNanos.getAsLong() > 0) {
            replaceWorker(CANCELLED);
        } else if (worker.cpuTime().minus(running.cpuTimeAtStart).compareTo(maxCpuTime) > 0) {
            String reason = "The judge gave up after " + maxCpuTime.toMinutes() + " minutes of processor time."
                    + " Look for a handler whose work or messages grow with every operation.";
            replaceWorker(new Aborted(reason, Aborted.Cause.NODE_TOO_SLOW));
        }
    }

    private void replaceWorker(Aborted end) {
        Job ended = running;
        killWorker();
        if (ended != null) {
            ended.finish(end);
        }
        // If even the warm-up fails, another attempt would fail too.
        if (waiting == null && ended != null && ended.request.submission() != WARM_UP) {
            waiting = job(WARM_UP, false, Optional.empty(), _ -> {});
        }
        startWaitingJob();
    }

    private void killWorker() {
        if (worker != null) {
            worker.kill();
        }
        worker = null;
        running = null;
    }

    /** Kills the worker and waits until it is gone. */
    @Override
    public synchronized void close() {
        inspector.shutdown();
        waiting = null;
        waitingExports.clear();
        killWorker();
    }

    /** Ignores what a worker says after it has been replaced. */
    private final class Replies implements WorkerProcess.Listener {
        @Override
        public void onReply(WorkerProcess sender, WorkerProtocol.Reply reply) {
            synchronized (WarmJudge.this) {
                if (sender != worker || running == null) {
                    return;
                }
                switch (reply) {
                    case WorkerProtocol.Report(JudgeEvent event) -> running.report(event);
                    case WorkerProtocol.Idle idle
                    when idle.isReusable() -> {
                        running.finish(CANCELLED);
                        running = null;
                        startWaitingJob();
                    }
                    case WorkerProtocol.Idle idle -> replaceWorker(new Aborted(idle.defect()));
                }
            }
        }

        @Override
        public void onExit(WorkerProcess sender) {
            synchronized (WarmJudge.this) {
                if (sender == worker) {
                    String reason = "The judge's process exited. Check that the node does not end the JVM. ";
                    replaceWorker(new Aborted((reason + sender.lastOutput()).strip()));
                }
            }
        }
    }
}
