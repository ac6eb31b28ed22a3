package tools.measure;

import bench.process.Children;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import tools.measure.kit.Stopwatch;

/** A node as a running process, to be measured. */
final class PipedNode implements AutoCloseable {
    private static final String INIT = "\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n0\",\"node_ids\":[\"n0\"]";
    private static final int BUFFER_BYTES = 1 << 16;
    private static final Duration LONGEST_LIFE = Duration.ofMinutes(3);

    private final Process process;
    private final byte[] buffer = new byte[BUFFER_BYTES];

    PipedNode(List<String> command) throws IOException {
        this(command, LONGEST_LIFE);
    }

    /** @param longestLife after which the node is ended */
    PipedNode(List<String> command, Duration longestLife) throws IOException {
        process = Children.start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD));
        process.onExit()
                .completeOnTimeout(null, longestLife.toSeconds(), TimeUnit.SECONDS)
                .thenRun(process::destroyForcibly);
    }

    private static byte[] line(String body) {
        return ("{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{" + body + "}}\n").getBytes(StandardCharsets.UTF_8);
    }

    void askInit() throws IOException {
        input().write(line(INIT));
        input().flush();
    }

    /** What the node reads. */
    OutputStream input() {
        return process.getOutputStream();
    }

    /** What it says. */
    InputStream output() {
        return process.getInputStream();
    }

    /** Waits for {@code count} more answers. */
    void awaitAnswers(int count) throws IOException {
        for (int answers = 0; answers < count; ) {
            int read = process.getInputStream().read(buffer);
            if (read < 0)
                throw new IOException("the node exited, or was killed after " + LONGEST_LIFE.toMinutes()
                        + " minutes, with " + answers + " of " + count + " replies sent");
            for (int i = 0; i < read; i++) if (buffer[i] == '\n') answers++;
        }
    }

    /**
     * Sends requests as fast as they are taken, and waits for as many answers.
     *
     * @param body of each, by its number from 0 on
     * @return how many were answered a second
     */
    double ask(int count, IntFunction<String> body) throws IOException {
        var requests = requests(count, body);
        var stopwatch = new Stopwatch();
        var written = CompletableFuture.runAsync(
                () -> {
                    try {
                        for (var chunk : requests) process.getOutputStream().write(chunk);
                        process.getOutputStream().flush();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                task -> Thread.ofPlatform().daemon().start(task));
        awaitAnswers(count);
        written.join();
        return count / stopwatch.seconds();
    }

    private static List<byte[]> requests(int count, IntFunction<String> body) {
        return IntStream.range(0, count)
                .mapToObj(i -> line("\"msg_id\":" + i + "," + body.apply(i)))
                .gather(Gatherers.windowFixed(BUFFER_BYTES / 100))
                .map(PipedNode::joined)
                .toList();
    }

    private static byte[] joined(List<byte[]> lines) {
        var joined = new ByteArrayOutputStream();
        lines.forEach(joined::writeBytes);
        return joined.toByteArray();
    }

    /** The processor time used so far. */
    Duration cpu() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** The resident memory, shared pages included, in MB. */
    double residentMegabytes() throws IOException {
        var status = Path.of("/proc", String.valueOf(process.pid()), "status");
        if (Files.exists(status)) return kilobytes(Files.readAllLines(status), "VmRSS:") / 1024;
        var ps = new ProcessBuilder("ps", "-o", "rss=", "-p", String.valueOf(process.pid()));
        return kilobytes(Children.run(ps).output().lines().toList(), "") / 1024;
    }

    private static double kilobytes(List<String> lines, String label) {
        return lines.stream()
                .filter(line -> line.startsWith(label))
                .map(line -> line.replaceAll("[^0-9]", ""))
                .mapToDouble(Double::parseDouble)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        Children.kill(List.of(process));
    }

    /** Starts {@code count} nodes at once; gives how long it takes until each is initialised, in seconds. */
    static double startSeconds(List<String> command, int count) throws IOException {
        var nodes = new ArrayList<PipedNode>();
        try {
            var stopwatch = new Stopwatch();
            for (int i = 0; i < count; i++) nodes.add(new PipedNode(command));
            for (var node : nodes) node.askInit();
            for (var node : nodes) node.awaitAnswers(1);
            return stopwatch.seconds();
        } finally {
            nodes.forEach(PipedNode::close);
        }
    }
}
