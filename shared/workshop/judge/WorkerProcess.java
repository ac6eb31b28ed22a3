package workshop.judge;

import bench.process.Children;
import bench.process.Platform;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import workshop.sandbox.LimitedJvm;
import workshop.sandbox.Sandbox;
import workshop.sandbox.ShortLines;

/** A running {@link JudgeWorker}, as its parent sees it. */
final class WorkerProcess {
    private static final int MAX_OUTPUT_LINE_BYTES = 1_000;

    /** A process that the worker left behind may keep its output open. */
    private static final long OUTPUT_GRACE_SECONDS = 2;

    private final Process process;
    private final Isolation isolation;
    private final Connection connection;
    private final CompletableFuture<Void> endOfOutput = new CompletableFuture<>();
    private volatile String lastOutput = "";

    /** Receives a worker's replies, on the thread that reads them. */
    interface Listener {
        void onReply(WorkerProcess worker, WorkerProtocol.Reply reply);

        void onExit(WorkerProcess worker);
    }

    private WorkerProcess(Process process, Isolation isolation, Connection connection) {
        this.process = process;
        this.isolation = isolation;
        this.connection = connection;
    }

    static WorkerProcess start(Path directory, Isolation isolation, Listener listener) throws IOException {
        var rendezvous = Rendezvous.open(Platform.current());
        Process process;
        try {
            process = Children.start(builder(directory, isolation, rendezvous).redirectErrorStream(true));
        } catch (IOException e) {
            rendezvous.close();
            throw e;
        }
        process.onExit().thenRun(rendezvous::close);
        process.getOutputStream().close();
        var worker = new WorkerProcess(process, isolation, new Connection(rendezvous::accept));
        Thread.ofPlatform().daemon().name("judge-output").start(worker::readOutput);
        Thread.ofPlatform().daemon().name("judge-replies").start(() -> worker.readReplies(listener));
        return worker;
    }

    private static ProcessBuilder builder(Path directory, Isolation isolation, Rendezvous rendezvous)
            throws IOException {
        var java = new ArrayList<>(LimitedJvm.command(JudgeWorker.class));
        java.addAll(rendezvous.arguments());
        if (isolation == Isolation.NONE) {
            return new ProcessBuilder(java).directory(directory.toAbsolutePath().toFile());
        }
        try (Stream<Path> submission = Files.list(directory)) {
            return Sandbox.around(
                    java,
                    directory,
                    Stream.concat(submission, rendezvous.file().stream()).toList());
        }
    }

    private void readReplies(Listener listener) {
        try {
            connection.receive(WorkerProtocol.Reply.class, reply -> listener.onReply(this, reply));
            endOfOutput
                    .completeOnTimeout(null, OUTPUT_GRACE_SECONDS, TimeUnit.SECONDS)
                    .join();
        } finally {
            if (!Children.areEnding()) { // Ctrl-C ends this process and the worker together.
                listener.onExit(this);
            }
        }
    }

    private void readOutput() {
        try (InputStream output = process.getInputStream()) {
            ShortLines.read(output, MAX_OUTPUT_LINE_BYTES, line -> {
                if (!line.contains("Picked up ")) { // The JVM echoes JAVA_TOOL_OPTIONS.
                    lastOutput = line;
                }
            });
        } catch (IOException _) {
            // The worker was killed.
        } finally {
            endOfOutput.complete(null);
        }
    }

    /** If the worker has died, the request is lost and the listener hears of the exit. */
    void send(Record request) {
        connection.send(request);
    }

    /** The start of the last line that the worker or its node printed, or an empty string. */
    String lastOutput() {
        return lastOutput;
    }

    Duration cpuTime() {
        Optional<ProcessHandle> jvm = switch (isolation) {
            case NONE -> Optional.of(process.toHandle());
            case SANDBOX -> process.children().findFirst();
        };
        return jvm.flatMap(handle -> handle.info().totalCpuDuration()).orElse(Duration.ZERO);
    }

    long pid() {
        return process.pid();
    }

    /** Kills the worker and anything that it started, and waits until it is gone. */
    void kill() {
        Children.kill(List.of(process));
    }
}
