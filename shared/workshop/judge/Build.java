package workshop.judge;

import bench.process.Children;
import bench.process.Platform;
import bench.source.SourceProblem;
import bench.support.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;

/** One run of the learner's build command, in a shell. */
public final class Build {
    private static final Duration TIME_LIMIT = Duration.ofMinutes(10);

    /** A process that the build left behind may keep its output open. */
    private static final Duration OUTPUT_GRACE = Duration.ofSeconds(2);

    /** A compiler's first errors are the ones to fix. */
    private static final int MAX_OUTPUT_BYTES = 32_000;

    private volatile String output = "";

    private Build() {}

    /**
     * Runs {@code command}, and then kills everything that it started.
     *
     * @throws SourceProblem with the command's output, if it fails
     * @throws CancellationException if the thread is interrupted
     */
    public static void run(String command, Path folder) throws SourceProblem {
        try {
            new Build().execute(command, folder);
        } catch (IOException e) {
            throw new SourceProblem("`" + command + "` cannot be started: " + UserError.reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the build was cancelled");
        }
    }

    private void execute(String command, Path folder) throws IOException, InterruptedException, SourceProblem {
        Process process = Children.start(new ProcessBuilder(Platform.current().inShell(command))
                .directory(folder.toAbsolutePath().toFile())
                .redirectErrorStream(true));
        try {
            process.getOutputStream().close();
            Thread reader = Thread.ofPlatform().daemon().name("build").start(() -> read(process.getInputStream()));
            if (!process.waitFor(TIME_LIMIT)) {
                throw new SourceProblem("`" + command + "` did not end within " + TIME_LIMIT.toMinutes() + " minutes.");
            }
            if (process.exitValue() != 0) {
                reader.join(OUTPUT_GRACE);
                throw new SourceProblem(
                        ("`" + command + "` exited with code " + process.exitValue() + ".\n\n" + output).strip());
            }
        } finally {
            Children.kill(List.of(process));
        }
    }

    private void read(InputStream stream) {
        try (stream) {
            output = new String(stream.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
            stream.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // The build was killed.
        }
    }
}
