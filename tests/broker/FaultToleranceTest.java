package broker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import broker.api.BrokerConfig;
import broker.api.FatalException;
import broker.api.PartitionId;
import broker.api.TopicSettings;
import broker.storage.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testing.Matrix;
import testing.RealTime;

/** Broker cores under faults other than a plain crash: a lost directory, a missed topic, a damaged file. */
@RealTime
class FaultToleranceTest {
    private static final PartitionId EVENTS = new PartitionId("events", 0);

    @TempDir
    Path root;

    @Test
    void aFounderThatLostItsDirectoryDoesNotRunASecondCluster() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0", "n1");
            cluster.stop("n0");
            Disk.deleteRecursively(cluster.directory("n0"));
            BrokerConfig founder = listeningUntilCalled(cluster.config("n0"));
            String refusal = assertThrows(FatalException.class, () -> cluster.launch("n0", founder))
                    .getMessage();
            assertTrue(refusal.startsWith("Another cluster has n0 as a member: its broker n1"), refusal);
            assertFalse(Files.exists(cluster.directory("n0").resolve("broker.json")));

            // While the old cluster is down, n0 cannot know of it.
            cluster.stop("n1");
            cluster.start("n0");
            cluster.launch("n1", cluster.config("n1"));
            String error = cluster.awaitFatalError();
            assertTrue(error.contains("has started a second cluster"), error);
        }
    }

    /** A founder listens for three of its own election timeouts. With the usual ones, that would race n1's timer. */
    private static BrokerConfig listeningUntilCalled(BrokerConfig usual) {
        return new BrokerConfig(
                usual.nodeId(),
                usual.host(),
                usual.raftPort(),
                usual.dataDirectory(),
                usual.isFounder(),
                usual.rebalanceInterval(),
                CoreCluster.PATIENCE.dividedBy(3),
                usual.freeDiskBytes());
    }

    @Test
    void aBrokerThatWasDownWhenATopicBeganHelpsToElectItsLeader() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0", "n1", "n2");
            cluster.stop("n2");
            cluster.retry(broker -> broker.createTopic("events", TopicSettings.DEFAULT));
            cluster.append(EVENTS, "p", 1, "a");
            cluster.append(EVENTS, "p", 2, "b");
            cluster.stop(cluster.leaderOf(EVENTS, "n0"));
            cluster.start("n2");
            assertEquals(List.of("a", "b"), cluster.valuesFrom(EVENTS, 0));
        }
    }

    /** With a small retention, the records are in a snapshot. With a large one, they are only in the Raft log. */
    private enum RecordFile {
        SNAPSHOT(8L << 20, "0+\\.segment"),
        RAFT_LOG(1L << 30, "log_\\d+-\\d+");

        private final long retentionBytes;
        private final String namePattern;

        RecordFile(long retentionBytes, String namePattern) {
            this.retentionBytes = retentionBytes;
            this.namePattern = namePattern;
        }
    }

    static List<RecordFile> recordFiles() {
        return Matrix.named(List.of(RecordFile.values()), "SNAPSHOT");
    }

    @ParameterizedTest
    @MethodSource("recordFiles")
    void damageStopsTheLeaderThatHasItAndNotTheFollower(RecordFile file) throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0");
            cluster.retry(broker -> broker.createTopic("events", new TopicSettings(1, 2, file.retentionBytes)));
            for (int i = 0; i < 5; i++) {
                cluster.append(EVENTS, "p", i, "record " + i + "x".repeat(1_500_000));
            }
            Path damaged = changeOneByte(cluster.directory("n0").toRealPath(), file.namePattern, "record 0");
            cluster.launch("n1", cluster.config("n1"));
            String error = cluster.awaitFatalError();
            assertTrue(error.startsWith("The data directory is damaged: " + damaged), error);
        }
    }

    static Path changeOneByte(Path directory, String fileName, String text) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(path -> path.getFileName().toString().matches(fileName))
                    .toList()) {
                String content = Files.readString(file, ISO_8859_1);
                if (content.contains(text)) {
                    return Files.writeString(file, content.replaceFirst(text, "?" + text.substring(1)), ISO_8859_1);
                }
            }
        }
        throw new AssertionError("no file " + fileName + " contains " + text);
    }
}
