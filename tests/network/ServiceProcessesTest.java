package network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.history.Op;
import bench.process.Children;
import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.support.Folders;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.ConnectException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import node.Json;
import node.RpcError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
import testing.Jvm;
import testing.RealTime;
import tools.jackson.databind.JsonNode;

/** A service that adds up numbers, as three processes with a data directory each. */
@FullRun
@RealTime
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ServiceProcessesTest {
    private static final List<String> NODES = List.of("n0", "n1", "n2");
    private static final int CLIENTS = 12;
    private static final int REQUESTS_PER_PHASE = 300;

    /** The library is not on the tests' class path, so they reach its client through this class. */
    private static final String ADDER = """
        public class Adder implements java.util.function.LongUnaryOperator {
            private final ServiceClient client;

            public Adder(java.util.List<String> addresses) {
                client = new ServiceClient(addresses, java.time.Duration.ofMinutes(5));
            }

            @Override
            public long applyAsLong(long delta) {
                return client.call(new Total.Plus(delta)).sum();
            }
        }
        """;

    private static final String MAIN = """
        class Main {
            void main(String[] arguments) {
                network.NetworkNode.serve("total", TotalNode::new, arguments);
            }
        }
        """;

    @TempDir
    private Path folder;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final int port = FreePorts.block();
    private final Map<String, Process> processes = new HashMap<>();

    @BeforeEach
    void compile() throws IOException, SourceProblem {
        NodeSource service = NodeSource.read(Path.of("tests/raft/nodes/total-service.java"));
        var sources = new ArrayList<>(service.companions());
        sources.add(new NodeSource(service.file(), service.text() + MAIN));
        sources.add(NodeSource.read(Path.of("challenges/raft/ServiceClient.java")));
        sources.add(new NodeSource(Path.of("Adder.java"), ADDER));
        Path classes = Files.createDirectories(folder.resolve("classes"));
        for (var type :
                Compilation.of(sources, System.getProperty("java.class.path")).entrySet()) {
            Files.write(classes.resolve(type.getKey() + ".class"), type.getValue());
        }
    }

    @AfterEach
    void stop() {
        Children.kill(List.copyOf(processes.values()));
        http.shutdownNow();
    }

    @Test
    void losesNothingAndAppliesNothingTwiceThroughKillsAndAReplacement() throws IOException, InterruptedException {
        for (String id : NODES) {
            start(id);
        }
        try (var clients =
                new RecordingClients<Long>(CLIENTS, _ -> 0L, (client, _) -> plus(client % NODES.size(), 1))) {
            killInTurn(NODES, clients);

            postUntilServed(2, "{\"type\":\"read\"}"); // A change is refused while n2 is still starting.
            kill("n1");
            Folders.delete(folder.resolve("n1"));
            start("n1b");
            postUntilServed(0, "{\"type\":\"remove_member\",\"node\":\"n1\"}");
            postUntilServed(0, "{\"type\":\"add_member\",\"node\":\"n1b\"}");
            killInTurn(List.of("n0", "n1b", "n2"), clients);

            clients.stop();
            assertEachAppliedOnce(clients.history().ops());
        }
    }

    @Test
    void aHandlerThatThrowsFailsOnlyItsRequest() throws IOException {
        for (String id : NODES) {
            start(id);
        }
        for (int node = 0; node < NODES.size(); node++) {
            postUntilServed(node, "{\"type\":\"read\"}");
        }
        long sum = plus(0, 1);

        RpcError error = assertThrows(RpcError.class, () -> plus(1, Long.MAX_VALUE));

        assertEquals(RpcError.CRASH, error.code());
        assertTrue(error.getMessage().contains("ArithmeticException"), error.getMessage());
        assertEquals(sum + 1, plus(2, 1));

        RpcError failedAssertion = assertThrows(RpcError.class, () -> plus(1, -2));

        assertEquals(sum + 2, plus(2, 0), "the change before the failed assertion happens once");
        assertEquals(RpcError.CRASH, failedAssertion.code());
    }

    @Test
    void aStackOverflowFailsOnlyItsRequest() throws IOException {
        for (String id : NODES) {
            start(id);
        }
        postUntilServed(0, "{\"type\":\"read\"}");

        assertEquals(
                RpcError.CRASH, assertThrows(RpcError.class, () -> plus(0, -3)).code());

        assertEquals(10, plus(1, 10));
        String log = Files.readString(folder.resolve("n0.log"));
        assertTrue(log.contains("the handler of plus overflowed the stack") && log.contains("Total.plus("), log);
    }

    @Test
    void aSharedClientAppliesEachRequestOnceWhileNodesAreKilled()
            throws IOException, InterruptedException, ReflectiveOperationException {
        for (String id : NODES) {
            start(id);
        }
        List<String> addresses =
                IntStream.range(0, 3).mapToObj(n -> "127.0.0.1:" + (port + n)).toList();
        try (var classes =
                new URLClassLoader(new URL[] {folder.resolve("classes").toUri().toURL()})) {
            Constructor<?> constructor = classes.loadClass("Adder").getConstructor(List.class);
            var adder = (LongUnaryOperator) constructor.newInstance(addresses);
            try (var clients = new RecordingClients<Long>(CLIENTS, _ -> 0L, (_, _) -> adder.applyAsLong(1))) {
                killInTurn(NODES, clients);
                clients.stop();

                List<Op<Long>> ops = clients.history().ops();
                assertFalse(ops.stream().anyMatch(op -> op.type() == Op.Type.INFO || op.type() == Op.Type.FAIL));
                assertEachAppliedOnce(ops);
            }
            assertEquals(
                    1001,
                    assertThrows(RpcError.class, () -> adder.applyAsLong(-1)).code());
        }
    }

    /** The other two must serve while a node is down, so each of them is a member. */
    private void killInTurn(List<String> ids, RecordingClients<Long> clients) throws IOException, InterruptedException {
        for (String id : ids) {
            clients.awaitAcknowledgements(REQUESTS_PER_PHASE);
            kill(id);
            clients.awaitAcknowledgements(REQUESTS_PER_PHASE);
            start(id);
        }
    }

    /**
     * Every request adds 1, and its reply has the new total. After a lost request, a total would occur twice. After
     * one that was applied twice, more totals would be missing than requests have had no reply.
     */
    private void assertEachAppliedOnce(List<Op<Long>> ops) {
        List<Long> totals = ops.stream()
                .filter(op -> op.type() == Op.Type.OK)
                .map(Op::action)
                .sorted()
                .toList();
        long unknown = ops.stream().filter(op -> op.type() == Op.Type.INFO).count();
        long total = postUntilServed(1, "{\"type\":\"read\"}").get("sum").longValue();

        assertEquals(totals.size(), totals.stream().distinct().count());
        assertFalse(total < totals.getLast(), "the total has gone back to " + total);
        assertTrue(total <= totals.size() + unknown, total + " from " + totals.size() + " and " + unknown + " unknown");
    }

    private void start(String id) throws IOException {
        String classPath = folder.resolve("classes") + File.pathSeparator + System.getProperty("java.class.path");
        ProcessBuilder builder = Jvm.builder(List.of(
                Children.java().toString(),
                Jvm.QUICK_START,
                "-cp",
                classPath,
                "Main",
                "--id=" + id,
                "--data-dir=" + folder.resolve(id),
                "--port=" + port,
                "--cluster-port=" + (port + 5)));
        builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve(id + ".log").toFile()));
        processes.put(id, Children.start(builder));
    }

    private void kill(String id) throws InterruptedException {
        processes.remove(id).destroyForcibly().waitFor();
    }

    private long plus(int node, long delta) {
        return post(node, "{\"type\":\"plus\",\"delta\":" + delta + "}")
                .get("sum")
                .longValue();
    }

    private JsonNode post(int node, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + (port + node)))
                .POST(BodyPublishers.ofString(body))
                .build();
        try {
            JsonNode reply = Json.MAPPER.readTree(
                    http.send(request, BodyHandlers.ofString()).body());
            if (reply.has("code")) {
                throw new RpcError(
                        reply.get("code").intValue(), reply.get("text").stringValue());
            }
            return reply;
        } catch (ConnectException e) {
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, e.toString());
        } catch (IOException e) {
            throw new RpcError(RpcError.CRASH, e.toString());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private JsonNode postUntilServed(int node, String body) {
        while (true) {
            try {
                return post(node, body);
            } catch (RpcError e) {
                if (!e.isWorthAnotherTry()) {
                    throw e;
                }
                RunningCluster.backOff();
            }
        }
    }
}
