package workshop.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import bench.process.Children;
import bench.support.Shell;
import cli.Bench;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jline.utils.ScreenTerminal;
import testing.Jvm;

/** Runs verbs in a JVM of their own, and waits for what a learner would see. */
final class WatchProcess implements AutoCloseable {
    /** Only a bound against hanging. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Process process;
    private final Supplier<String> view;
    private boolean hasEnded;

    private WatchProcess(ProcessBuilder builder, Consumer<String> sink, Supplier<String> view) throws IOException {
        this.process = Children.start(builder.redirectErrorStream(true));
        this.view = view;
        Thread.ofPlatform().daemon().start(() -> copyOutput(sink));
    }

    /** Runs a shell command on a pseudo-terminal of 80 by 24, whose screen is emulated. */
    static WatchProcess onTerminal(String shellCommand) throws IOException {
        var screen = new ScreenTerminal(80, 24);
        return new WatchProcess(pseudoTerminal(shellCommand), screen::write, screen::toString);
    }

    /** Like {@link #onTerminal}, but the view is all output so far, with its escape sequences. */
    static WatchProcess onRawTerminal(String shellCommand) throws IOException {
        var output = new StringBuffer();
        return new WatchProcess(pseudoTerminal(shellCommand), output::append, output::toString);
    }

    private static ProcessBuilder pseudoTerminal(String shellCommand) {
        var builder = new ProcessBuilder("script", "-qec", "stty cols 80 rows 24; " + shellCommand, "/dev/null");
        builder.environment().put("TERM", "xterm");
        builder.environment().put("SHELL", "/bin/sh");
        return builder;
    }

    static WatchProcess onPipes(String... arguments) throws IOException {
        return onPipesIn(Path.of("").toAbsolutePath(), arguments);
    }

    static WatchProcess onPipesIn(Path workingDirectory, String... arguments) throws IOException {
        var output = new StringBuffer();
        var builder = new ProcessBuilder(command(arguments)).directory(workingDirectory.toFile());
        return new WatchProcess(builder, output::append, output::toString);
    }

    static String shellCommand(String... arguments) {
        return command(arguments).stream().map(Shell::quoted).collect(joining(" "));
    }

    private static List<String> command(String... arguments) {
        List<String> options = List.of(
                "-XX:+UseParallelGC",
                "--enable-native-access=ALL-UNNAMED",
                "-Dstdout.encoding=UTF-8",
                "-Dstdin.encoding=UTF-8");
        return Jvm.command(options, Bench.class, arguments);
    }

    private void copyOutput(Consumer<String> sink) {
        var buffer = new char[8192];
        try (Reader output = process.inputReader(UTF_8)) {
            for (int count = output.read(buffer); count >= 0; count = output.read(buffer)) {
                synchronized (this) {
                    sink.accept(new String(buffer, 0, count));
                    notifyAll();
                }
            }
        } catch (IOException e) {
            // The process was killed.
        }
        synchronized (this) {
            hasEnded = true;
            notifyAll();
        }
    }

    /** Waits until all of {@code texts} are in view together, and returns the view. */
    synchronized String await(String... texts) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        while (!List.of(texts).stream().allMatch(view.get()::contains)) {
            long remainingNanos = deadlineNanos - System.nanoTime();
            if (hasEnded || remainingNanos <= 0) {
                fail("expected " + List.of(texts) + " in:\n" + view.get());
            }
            TimeUnit.NANOSECONDS.timedWait(this, remainingNanos);
        }
        return view.get();
    }

    void type(String keys) throws IOException {
        process.getOutputStream().write(keys.getBytes(UTF_8));
        process.getOutputStream().flush();
    }

    void closeInput() throws IOException {
        process.getOutputStream().close();
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    int exitCode() throws InterruptedException {
        assertTrue(process.waitFor(PATIENCE), view);
        return process.exitValue();
    }

    @Override
    public void close() {
        Children.kill(List.of(process));
    }
}
