package broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import broker.api.BrokerCore;
import broker.api.FatalException;
import broker.api.KafkaBatch;
import broker.api.PartitionId;
import broker.check.Api;
import broker.check.LocalCluster;
import broker.check.Ports;
import broker.core.Export;
import broker.storage.DataDirectory;
import broker.storage.Disk;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testing.FullRun;
import testing.RealTime;

/**
 * Opens and exports the data directories in format-1.zip. Three brokers of release a3be90c3 wrote them, and were then
 * killed. They have sealed segments, checkpoints, a retried append, and entries that are only in the Raft logs.
 */
class ReleasedDirectoryTest {
    private static final int FIRST_RAFT_PORT = 9741;
    private static final int VERSION_3_CLUSTER_PORT = 8761;
    private static final PartitionId ORDERS = new PartitionId("orders", 0);
    private static final List<String> VALUES = IntStream.range(0, 8)
            .mapToObj(i -> String.valueOf(i).repeat(100_000))
            .toList();

    @TempDir
    Path root;

    @BeforeEach
    void unpack() throws IOException {
        unpack("format-1.zip", root);
    }

    private static void unpack(String name, Path root) throws IOException {
        Files.createDirectories(root);
        try (var zip = FileSystems.newFileSystem(Path.of("tests/broker", name));
                Stream<Path> entries = Files.walk(zip.getPath("/"))) {
            for (Path entry : entries.skip(1).toList()) {
                Files.copy(entry, root.resolve(entry.toString().substring(1)));
            }
        }
    }

    @Test
    @RealTime
    void itOpensWithItsRecordsProducersAndOffsets() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            for (int i = 0; i < 3; i++) {
                cluster.setPort("n" + i, FIRST_RAFT_PORT + i);
            }
            cluster.start("n0", "n1", "n2");
            assertEquals(VALUES, cluster.valuesFrom(ORDERS, 0));
            assertEquals(List.of("tea\n\"hot\""), cluster.valuesFrom(new PartitionId("orders", 1), 0));
            assertEquals(List.of("cake"), cluster.valuesFrom(new PartitionId("late", 0), 0));
            assertEquals(Map.of(ORDERS, 5L), cluster.retry(broker -> broker.committedOffsets("billing")));
            assertEquals(4, cluster.append(ORDERS, "p", 4, VALUES.get(4)), "a retry");
            assertEquals(8, cluster.append(ORDERS, "p", 8, "new"));
            assertEquals(4, Disk.list(root.resolve("n0/marks")).size(), "each group has gained a mark");

            // This seals a segment with batches of both versions. Then a new n2 has to copy everything.
            cluster.append(ORDERS, "p", 9, VALUES.getFirst());
            cluster.stop("n2");
            Disk.deleteRecursively(root.resolve("n2"));
            cluster.start("n2");
            cluster.awaitEndOffset(ORDERS, "n2", 10);
            cluster.stop("n2");
            var export = new StringWriter();
            Export.write(root.resolve("n2"), export);
            VALUES.forEach(value -> assertTrue(export.toString().contains(value)));
        }
    }

    /**
     * One broker of release add33059 wrote format-2.zip. In the topic "crowd" it forgot producer 0 after 1,000 others,
     * and gave its retry offset 1001. In "orders", large retries came after the last checkpoint.
     */
    @Test
    @RealTime
    void version2OpensWithEveryOffsetThatItGaveOut() throws Exception {
        Path folder = root.resolve("version 2");
        unpack("format-2.zip", folder);
        try (var cluster = new CoreCluster(folder)) {
            cluster.setPort("n0", 9751);
            cluster.start("n0");
            BrokerCore broker = cluster.broker("n0");
            for (Path mark : Disk.list(folder.resolve("n0/marks"))) {
                cluster.await(mark + " protects the idle group's records", () -> committedTerm(mark) > 0);
            }

            assertEquals(
                    1002, cluster.valuesFrom(new PartitionId("crowd", 0), 0).size());
            assertEquals(VALUES.subList(0, 4), cluster.valuesFrom(ORDERS, 0).subList(0, 4));
            assertEquals(List.of("last"), cluster.valuesFrom(ORDERS, 4));
            assertEquals(Map.of(ORDERS, 3L), broker.committedOffsets("billing"));
            assertEquals(Map.of(ORDERS, 1L), broker.committedOffsets("web"));
            assertEquals(1, broker.groups().roster("billing").orElseThrow().generation());
            for (int sequence = 1; sequence <= 5; sequence++) { // four retries, and a new batch
                var batch = new KafkaBatch(KafkaWire.batch(0, sequence, 1).buffer());
                assertEquals(sequence, broker.append(ORDERS, batch, Optional.empty()));
            }
        }
    }

    /** A mark has its version and an index, and from version 2 on the last committed term. */
    private static long committedTerm(Path mark) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(mark));
            return bytes.getInt() < 2 ? 0 : bytes.getLong(Integer.BYTES + Long.BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * One broker of release 8b8549a9 wrote format-3.zip. It deleted the topic "again" and created it again, and put the
     * keys a to f into the three partitions of "keyed". Its producer has expired, so the test appends as a new one.
     */
    @Test
    @RealTime
    void version3OpensWithItsRetentionAndItsKeysPlaces() throws Exception {
        Path folder = root.resolve("version 3");
        unpack("format-3.zip", folder);
        String append = """
            {"producer": "new", "sequence": 0, "records": [{"key": "a", "value": "a"}, {"key": "b", "value": "b"},
             {"key": "c", "value": "c"}, {"key": "d", "value": "d"}, {"key": "e", "value": "e"}, {"key": "f", "value": "f"}]}
            """;
        try (var broker = new TestBroker(folder, "n0", OptionalInt.of(VERSION_3_CLUSTER_PORT))) {
            Files.move(folder.resolve("n0"), broker.dataDirectory);
            broker.launch().awaitHealthy();

            assertEquals(
                    List.of("kept"),
                    broker.get("/topics/again/partitions/0/records").json().findValuesAsString("value"));
            assertEquals(
                    List.of("a".repeat(20_000), "b"),
                    broker.get("/topics/sealed/partitions/0/records").json().findValuesAsString("value"));
            assertEquals(
                    1L << 30,
                    broker.put("/topics/keyed", "{\"partitions\": 3}")
                            .json()
                            .get("retentionBytes")
                            .longValue());
            broker.post("/topics/keyed/records", append).assertOk();
            broker.post("/topics/keyed/records", append).assertOk(); // a retry
            assertEquals(
                    List.of("a", "d", "a", "d"),
                    broker.get("/topics/keyed/partitions/1/records").json().findValuesAsString("key"));
            broker.kill();
            assertContains(Files.readString(broker.dataDirectory.resolve("broker.json")), "\"format\":4");
            DataDirectory.open(broker.dataDirectory, "n0", "127.0.0.1:" + (VERSION_3_CLUSTER_PORT + Ports.RAFT_OFFSET))
                    .close();
        }
    }

    /** The upgrade adds checksums, and then writes one file and renames it. This test sets up a crash after each step. */
    @Test
    @RealTime
    @FullRun
    void bothApisReadItAfterACrashAtAnyStepOfTheUpgrade() throws Exception {
        Path group = Disk.list(root.resolve("n0/groups")).getFirst();
        Files.writeString(group.resolve("current/raft-meta.tmp"), "term");
        String oldIdentity = Files.readString(root.resolve("n1/broker.json"));
        for (int i = 1; i <= 2; i++) {
            DataDirectory.open(root.resolve("n" + i), "n" + i, "127.0.0.1:" + (FIRST_RAFT_PORT + i))
                    .close();
        }
        Files.move(root.resolve("n1/broker.json"), root.resolve("n1/broker.json.tmp"));
        Files.writeString(root.resolve("n1/broker.json"), oldIdentity);
        var ports = new ArrayList<Ports>();
        for (Ports free : Ports.forCluster(3)) {
            ports.add(new Ports(free.http(), FIRST_RAFT_PORT - Ports.RAFT_OFFSET + ports.size(), free.kafka()));
        }
        try (var cluster = LocalCluster.start(KafkaFixture.PROGRAM, root, ports);
                var kafka = new KafkaFixture(cluster.bootstrapServers())) {
            Api.Page page = cluster.retry(
                    "orders can be read", () -> cluster.broker(0).client().read("orders", 0, 0, 100));
            assertEquals(
                    VALUES, page.records().stream().map(Api.StoredRecord::value).toList());

            var orders = new TopicPartition("orders", 0);
            assertEquals(VALUES, kafka.values("orders", 0));
            assertEquals(
                    "clé",
                    kafka.readAll(new TopicPartition("orders", 1)).getFirst().key());
            assertEquals(5, kafka.committedOffset("billing", orders));
            assertEquals(
                    8,
                    kafka.producer()
                            .send(new ProducerRecord<>("orders", 0, null, "new"))
                            .get()
                            .offset());
        }
        for (String broker : List.of("n0", "n1", "n2")) {
            assertTrue(Files.readString(root.resolve(broker, "broker.json")).contains("\"format\":4"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft-meta", "raft-meta.conf"})
    void theUpgradeGivesNoChecksumToAFileThatIsCutShort(String name) throws IOException {
        Path file = Disk.list(root.resolve("n0/groups"))
                .getFirst()
                .resolve("current", name)
                .toRealPath();
        byte[] content = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(content, content.length - 3));
        var refusal = assertThrows(
                FatalException.class,
                () -> DataDirectory.open(root.resolve("n0"), "n0", "127.0.0.1:" + FIRST_RAFT_PORT));
        assertContains(refusal.getMessage(), "is damaged: " + file);
    }

    @Test
    void anExportHasEachRecordOnce() throws IOException {
        var output = new StringWriter();
        Export.write(root.resolve("n1"), output);
        assertEquals(exportWith(IntStream.range(0, 8)), output.toString());
    }

    @Test
    void anExportGoesOnAfterDamageAndReportsIt() throws IOException {
        String segment = "00000000000000000003.segment";
        for (Path group : Disk.list(root.resolve("n1/groups"))) {
            Files.deleteIfExists(group.resolve("sm", segment));
        }
        var output = new StringWriter();
        assertRefused(segment + " is missing", root.resolve("n1"), output);
        assertEquals(exportWith(IntStream.of(0, 1, 2, 6, 7)), output.toString());
    }

    @ParameterizedTest
    @CsvSource({"log_inprogress_0, 6666", "00000000000000000006.checkpoint, segments"})
    void theSegmentsStandInForADamagedLogOrCheckpoint(String fileName, String text) throws IOException {
        FaultToleranceTest.changeOneByte(root.resolve("n1"), fileName, text);
        var output = new StringWriter();
        assertRefused(fileName, root.resolve("n1"), output);
        assertEquals(exportWith(IntStream.range(0, 8)), output.toString());
    }

    @Test
    void anExportRefusesARunningBrokerAndAnyOtherFolder() throws IOException {
        try (var running = DataDirectory.open(root.resolve("n0"), "n0", "127.0.0.1:" + FIRST_RAFT_PORT)) {
            assertRefused("is locked by a running broker", running.root(), Writer.nullWriter());
        }
        assertRefused("is not a data directory", root, Writer.nullWriter());
    }

    private static void assertRefused(String expected, Path directory, Writer output) {
        String message = assertThrows(FatalException.class, () -> Export.write(directory, output))
                .getMessage();
        assertContains(message, expected);
    }

    private static String exportWith(IntStream offsets) {
        String order = """
            {"topic":"orders","partition":0,"offset":%d,"value":"%s"}\
            """;
        String orders = offsets.mapToObj(i -> order.formatted(i, VALUES.get(i))).collect(Collectors.joining("\n"));
        return """
            {"topic":"late","partition":0,"offset":0,"value":"cake"}
            %s
            {"topic":"orders","partition":1,"offset":0,"key":"clé","value":"tea\\n\\"hot\\""}
            """.formatted(orders);
    }
}
