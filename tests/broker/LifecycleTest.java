package broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testing.FullRun;
import testing.RealTime;

/** A broker starts, refuses to start, stops and recovers. */
@RealTime
class LifecycleTest {
    @TempDir
    Path folder;

    private TestBroker broker;

    @BeforeEach
    void prepare() {
        broker = new TestBroker(folder, "n0");
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private static void assertRefusesToStart(TestBroker broker, String... partsOfMessage) throws Exception {
        assertEquals(1, broker.awaitExit(), broker.stderr());
        assertEquals("", broker.stdout());
        String message = broker.stderr();
        assertEquals(1, message.lines().count(), message);
        assertContains(message, partsOfMessage);
    }

    @Test
    @FullRun
    void whatWasAcknowledgedSurvivesSigkill() throws Exception {
        String append = """
            {"producer": "p1", "sequence": 0, "records": [{"key": "a", "value": "hello"}]}\
            """;
        String position = """
            {"records": [{"partition": 0, "offset": 0}]}\
            """;
        String offsets = """
            {"offsets": [{"topic": "t", "partition": 0, "offset": 1}]}\
            """;
        broker.found().awaitHealthy();
        broker.post("/topics/t/records", append).assertIs(position);
        broker.put("/groups/g/offsets", offsets).assertIs(offsets);
        broker.kill();

        broker.launch().awaitHealthy();
        broker.post("/topics/t/records", append).assertIs(position);
        broker.get("/topics/t/partitions/0/records").assertIs("""
            {"records": [{"offset": 0, "key": "a", "value": "hello"}], "nextOffset": 1, "endOffset": 1}\
            """);
        broker.get("/groups/g/offsets").assertIs(offsets);

        // This is what the broker sees when its parent dies.
        broker.process().getOutputStream().close();
        assertEquals(0, broker.awaitExit(), broker.stderr());
        assertTrue(broker.stderr().strip().endsWith("Stopped."), broker.stderr());
        assertFalse(broker.stderr().contains("Exception"), broker.stderr());
    }

    @Test
    void aPortInUseIsNamedWithItsFlag() throws Exception {
        try (var _ = new ServerSocket(broker.port, 1, TestBroker.LOOPBACK)) {
            assertRefusesToStart(broker.found(), "127.0.0.1:" + broker.port, "--port");
        }
        try (var _ = new DatagramSocket(broker.clusterPort, TestBroker.LOOPBACK)) {
            assertRefusesToStart(broker.found(), "127.0.0.1:" + broker.clusterPort, "--cluster-port");
        }
        assertFalse(Files.exists(broker.dataDirectory));
        try (var raft = new ServerSocket(broker.clusterPort + 1000, 1, TestBroker.LOOPBACK)) {
            assertRefusesToStart(broker.found(), String.valueOf(raft.getLocalPort()), "--cluster-port");
        }
    }

    @Test
    void aLockedOrDamagedDataDirectoryIsNamed() throws Exception {
        broker.found().awaitHealthy();
        try (var second = new TestBroker(folder, "n0")) {
            assertRefusesToStart(second.launch(), broker.dataDirectory.toString());
        }
        assertEquals(200, broker.get("/health").status());
        broker.kill();
        assertRefusesToStart(broker.found(), "already belongs to a cluster", "leave out --new-cluster");

        try (Stream<Path> entries = Files.list(broker.dataDirectory)) {
            List<Path> files = entries.filter(Files::isRegularFile).toList();
            for (Path file : files) {
                Files.writeString(file, "damaged");
            }
        }
        assertRefusesToStart(broker.launch(), broker.dataDirectory.toString());
    }

    @Test
    void anEmptyBrokerThatIsNotToldToFoundOrJoinPrintsBothCommands() throws Exception {
        assertEquals(1, broker.launch().awaitExit());
        String flag = "'--data-dir=" + broker.dataDirectory + "'";
        assertContains(broker.stderr(), flag + " --seeds HOST:PORT", flag + " --new-cluster");
        assertFalse(Files.exists(broker.dataDirectory));
    }

    @Test
    @FullRun
    void aSeedOfAnotherClusterIsAnError() throws Exception {
        try (var other = new TestBroker(folder, "other");
                var empty = new TestBroker(folder, "empty")) {
            other.found();
            broker.found().awaitHealthy().kill();
            other.awaitHealthy();

            broker.launch(other.asSeed()).awaitHealthy();
            String error = "ERROR The seed 127.0.0.1:" + other.clusterPort + " belongs to another cluster";
            broker.await("the error", () -> broker.stderr().contains(error));

            assertEquals(1, empty.launch(broker.asSeed(), other.asSeed()).awaitExit());
            assertContains(empty.stderr(), "error: The seeds belong to different clusters");
            assertFalse(Files.exists(empty.dataDirectory.resolve("broker.json")));
        }
    }

    @Test
    void aHeapBelowTheMinimumIsRefused() throws Exception {
        broker.heapMegabytes = 200;
        assertRefusesToStart(broker.found(), "The heap has 200 MB, but a broker needs 256");
    }

    @ParameterizedTest
    @CsvSource({
        "--address=0.0.0.0, --allow-unauthenticated",
        "--address=loopback, not an IPv4 address",
        "--seeds=127.0.0.1, HOST:PORT",
        "--seeds=127.0.0.1:1, Give only one of them",
        "--advertised-address=localhost:19092, Add --kafka-port",
        "--profile=loud, CALM"
    })
    void aWrongFlagIsExplained(String flag, String explanation) throws Exception {
        assertEquals(64, broker.found(flag).awaitExit());
        assertContains(broker.stderr(), explanation);
        assertFalse(Files.exists(broker.dataDirectory));
    }
}
