package broker.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.process.Children;
import bench.support.LoopbackServer;
import bench.support.LoopbackServer.Response;
import cli.Bench;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import testing.CommandResult;
import testing.FullRun;
import testing.Jvm;
import testing.RealTime;

/** Uses {@code cluster} as a person would, with the commands that it prints. */
@RealTime
@DisabledOnOs(OS.WINDOWS)
final class ClusterVerbTest {
    private static final Pattern PID = Pattern.compile("pid ([0-9]+)");
    private static final Pattern COMMAND = Pattern.compile("(curl|kcat) (.|(?<=\\\\)\n)+");

    @TempDir
    private Path folder;

    private final List<Process> started = new ArrayList<>();

    /** A running {@code cluster} command, and what it has announced. */
    private record Session(
            Process process, BufferedReader output, List<ProcessHandle> brokers, List<String> commands) {}

    @AfterEach
    void killLeftovers() {
        Children.kill(started);
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD)
    void thePrintedCommandsWorkAndNoBrokerOutlivesTheCluster() throws IOException {
        Session cluster = start(sixFreePorts());
        String append = cluster.commands().getFirst();
        assertContains(shell(append), "\"offset\":0");
        assertContains(shell(append), "\"offset\":0"); // A retry adds no second record.
        assertRetriesDuringAnElection(append);
        assertTrue(shell(cluster.commands().getLast()).contains("hello"));
        cluster.process().toHandle().destroyForcibly();
        cluster.brokers().forEach(broker -> broker.onExit().join());
    }

    @Test
    @FullRun
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD)
    void theDataOutlivesTheClusterAndNoBrokerDoes() throws IOException, InterruptedException {
        int port = sixFreePorts();
        var first = start(port);
        String reply = shell(first.commands().getFirst());
        assertTrue(reply.contains("\"offset\":0"), reply);

        shell("kill -STOP " + first.brokers().getFirst().pid());
        first.process().toHandle().destroyForcibly();
        first.brokers().forEach(broker -> broker.onExit().join());

        var second = start(port);
        var read = second.commands().get(1) + " --fail --retry 10";
        assertTrue(shell(read).contains("\"value\":\"hello\""));

        assertTrue(shell(second.commands().getLast()).contains("hello"));
        second.brokers().getLast().destroyForcibly();
        var report = readUntil(second.output(), "--node-id=n2");
        assertTrue(report.contains("n2 was stopped by signal 9"), report);

        second.process().toHandle().destroy();
        second.process().waitFor();
        second.brokers().forEach(broker -> broker.onExit().join());

        // Without its data, n0 must rejoin the others and not start a cluster of its own.
        Files.move(folder.resolve("my data/n0"), folder.resolve("lost"));
        start(port);
        assertTrue(shell(read.replace(":" + (port + 1), ":" + port)).contains("\"value\":\"hello\""));
    }

    private static void assertRetriesDuringAnElection(String command) throws IOException {
        var requests = new AtomicInteger();
        try (var broker = new LoopbackServer(0)) {
            broker.start(_ -> {
                int earlier = requests.getAndIncrement();
                return earlier == 0 ? Response.text(503, "no leader") : Response.text(200, "appended");
            });
            assertContains(shell(command.replaceFirst("http://[^/]+/", broker.url())), "appended");
        }
    }

    /** Returns the first of three HTTP ports, which three cluster ports follow. */
    private static int sixFreePorts() {
        return Stream.generate(() -> Ports.free(List.of()).http())
                .filter(port -> IntStream.range(port, port + 3)
                        .allMatch(http -> new Ports(http, http + 3).inUse().isEmpty()))
                .findFirst()
                .orElseThrow();
    }

    private Session start(int port) throws IOException {
        var builder = new ProcessBuilder(Jvm.command(
                Bench.class,
                "cluster",
                "--port=" + port,
                "--cluster-port=" + (port + 3),
                "--data-dir=" + folder.resolve("my data")));
        var process = Children.start(builder.redirectErrorStream(true));
        started.add(process);
        var output = process.inputReader();
        var announcement = readUntil(output, "Ctrl-C");
        var brokers = PID.matcher(announcement)
                .results()
                .map(match -> ProcessHandle.of(Long.parseLong(match.group(1))).orElseThrow())
                .toList();
        assertEquals(3, brokers.size(), announcement);
        var commands = COMMAND.matcher(announcement)
                .results()
                .map(match -> match.group())
                .toList();
        return new Session(process, output, brokers, commands);
    }

    private static String readUntil(BufferedReader output, String marker) throws IOException {
        var text = new StringBuilder();
        while (text.indexOf(marker) < 0) {
            var line = output.readLine();
            assertNotNull(line, text::toString);
            text.append(line).append('\n');
        }
        return text.toString();
    }

    private static String shell(String command) throws IOException {
        var builder = new ProcessBuilder("/bin/sh", "-c", command);
        builder.environment().put("no_proxy", Ports.LOOPBACK);
        return CommandResult.of(builder).assertSucceedsWith();
    }
}
