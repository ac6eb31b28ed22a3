package tools.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.benchmark.CpuSample.ThreadTime;

/** The tuning study's instruments. */
class SamplesTest {
    private static ThreadTime thread(String name, long millis) {
        return new ThreadTime(name, Duration.ofMillis(millis));
    }

    @Test
    void cpuTimeGoesToEachThreadsActivityAndThatOfEndedThreadsToOther() {
        var before = new CpuSample(
                Duration.ofMillis(100), Map.of("1", thread("sc-receive", 10), "2", thread("grpc-default-ex", 20)));
        var after = new CpuSample(
                Duration.ofMillis(150), Map.of("1", thread("sc-receive", 13), "3", thread("n0_bbc2ae98@gro", 7)));
        assertEquals(
                Map.of(
                        Activity.GOSSIP,
                        Duration.ofMillis(3),
                        Activity.METADATA,
                        Duration.ZERO,
                        Activity.BACKGROUND,
                        Duration.ZERO,
                        Activity.RAFT,
                        Duration.ofMillis(7),
                        Activity.COMPILER,
                        Duration.ZERO,
                        Activity.OTHER,
                        Duration.ofMillis(40)),
                after.since(before));
    }

    @Test
    void aSampleOfThisProcessHasTheCompilersThread() throws IOException {
        assumeTrue(CpuSample.isSupported());
        var threads = CpuSample.of(ProcessHandle.current().pid()).threads().values();
        assertTrue(threads.stream()
                .anyMatch(thread ->
                        thread.name().equals("C1 CompilerThre") && thread.time().isPositive()));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void bytesAreCountedOnceInEachDirection() throws Exception {
        assumeTrue(Stream.of(System.getenv("PATH").split(":")).anyMatch(bin -> Files.exists(Path.of(bin, "ss"))));
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var client = new Socket(server.getInetAddress(), server.getLocalPort());
                var accepted = server.accept()) {
            List<Integer> ports = List.of(server.getLocalPort());
            send(client, accepted, 5);
            TcpSample before = TcpSample.of(ports);
            send(client, accepted, 300);
            send(accepted, client, 40);
            assertEquals(340, TcpSample.of(ports).since(before));
        }
    }

    private static void send(Socket from, Socket to, int bytes) throws IOException {
        from.getOutputStream().write(new byte[bytes]);
        to.getInputStream().readNBytes(bytes);
    }
}
