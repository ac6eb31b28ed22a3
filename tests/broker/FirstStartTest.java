package broker;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static testing.Texts.assertContains;

import broker.api.BrokerException;
import broker.api.FatalException;
import broker.api.PartitionId;
import broker.api.TopicSettings;
import broker.check.Ports;
import broker.core.RaftBroker;
import broker.storage.Disk;
import broker.storage.RaftLogFile;
import broker.storage.StoredLog;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import testing.FullRun;
import testing.Matrix;
import testing.RealTime;

/**
 * A broker is killed at each point of founding or joining, and the same commands then bring the cluster up. A test stops
 * a broker at a write by putting a folder in the file's place, or cuts the Raft logs back to an earlier entry.
 */
@RealTime
class FirstStartTest {
    private static final PartitionId EVENTS = new PartitionId("events", 0);

    /** How much a log has of the change from one voter to two. */
    enum Progress {
        EMPTY,
        REGISTERED,
        JOINT,
        COMPLETE
    }

    record Logs(Progress founder, Progress joiner) {
        @Override
        public String toString() {
            return founder + " " + joiner;
        }
    }

    @TempDir
    Path root;

    @ParameterizedTest
    @FullRun
    @ValueSource(strings = {"joining.tmp", "founding.tmp", "broker.json.tmp"})
    void aFounderThatStopsAtAWriteFoundsAgain(String file) throws Exception {
        try (var cluster = new CoreCluster(root)) {
            Path obstacle = Files.createDirectories(cluster.directory("n0").resolve(file));
            assertThrows(FatalException.class, () -> cluster.start("n0"));
            Files.delete(obstacle);

            cluster.start("n0", "n1");
            assertBothServe(cluster);
        }
    }

    @Test
    @FullRun
    void aFounderThatStopsBeforeItsReadyLineResumesWithTheSameFlags() throws Exception {
        try (var founder = new TestBroker(root, "n0")) {
            try (var cluster = new CoreCluster(root)) {
                int raftPort = founder.clusterPort + Ports.RAFT_OFFSET;
                cluster.launch("n0", cluster.config("n0", raftPort, founder.dataDirectory));
            }
            String identity = Files.readString(founder.dataDirectory.resolve("broker.json"));

            founder.found().awaitHealthy();
            assertEquals(identity, Files.readString(founder.dataDirectory.resolve("broker.json")));
            founder.await("the end of the founding", () -> !RaftBroker.isFounding(founder.dataDirectory));
            founder.kill();
            assertEquals(1, founder.found().awaitExit());
            assertContains(founder.stderr(), "leave out --new-cluster");
        }
    }

    static List<String> writesOfAJoiner() {
        return Matrix.named(
                List.of("joining.tmp", "groups/ID/in_use.lock", "marks/ID.tmp", "broker.json.tmp"), "broker.json");
    }

    @ParameterizedTest
    @MethodSource("writesOfAJoiner")
    void aJoinerThatStopsAtAWriteReturnsAsTheSamePeer(String file) throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0");
            String clusterId = cluster.broker("n0").clusterId().orElseThrow().toString();
            cluster.freezeFailureDetector(List.of());
            cluster.launch("n1", cluster.config("n1"));
            Path obstacle = Files.createDirectories(cluster.directory("n1").resolve(file.replace("ID", clusterId)));
            cluster.thawFailureDetector();
            cluster.awaitFatalError();
            if (file.startsWith("broker.json")) {
                cluster.await(
                        "n1 votes",
                        () -> cluster.broker("n0").status().brokers().size() == 2);
            }
            // If n1 has been admitted, this topic has no majority without it.
            cluster.retry(broker -> broker.createTopic("events", TopicSettings.DEFAULT));
            cluster.stop("n1");
            Files.delete(obstacle);

            cluster.start("n1");
            assertBothServe(cluster);
        }
    }

    /** A leader sends an entry while it writes it, so either log can be one step ahead. */
    static List<Logs> logsDuringAJoin() {
        return List.of(
                new Logs(Progress.REGISTERED, Progress.EMPTY),
                new Logs(Progress.REGISTERED, Progress.REGISTERED),
                new Logs(Progress.REGISTERED, Progress.JOINT),
                new Logs(Progress.JOINT, Progress.REGISTERED),
                new Logs(Progress.JOINT, Progress.JOINT),
                new Logs(Progress.JOINT, Progress.COMPLETE),
                new Logs(Progress.COMPLETE, Progress.JOINT),
                new Logs(Progress.COMPLETE, Progress.COMPLETE));
    }

    @ParameterizedTest
    @FullRun
    @MethodSource("logsDuringAJoin")
    void bothBrokersStopAtAStepOfTheChangeOfVoters(Logs logs) throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0", "n1");
            String clusterId = cluster.broker("n0").clusterId().orElseThrow().toString();
            cluster.stop("n1");
            cluster.stop("n0");
            cutBack(cluster.directory("n0"), clusterId, logs.founder());
            cutBack(cluster.directory("n1"), clusterId, logs.joiner());

            cluster.start("n0", "n1");
            assertBothServe(cluster);
        }
    }

    @Test
    @FullRun
    void aJoinerThatKnowsNoOtherBrokerYetAsksForItsSeeds() throws Exception {
        try (var joiner = new TestBroker(root, "n1")) {
            try (var cluster = new CoreCluster(root)) {
                cluster.setPort("n1", joiner.clusterPort + Ports.RAFT_OFFSET);
                cluster.start("n0", "n1");
                String clusterId =
                        cluster.broker("n0").clusterId().orElseThrow().toString();
                cluster.stop("n1");
                cutBack(cluster.directory("n1"), clusterId, Progress.EMPTY);
                Files.move(cluster.directory("n1"), joiner.dataDirectory);
            }
            assertEquals(1, joiner.launch().awaitExit());
            assertContains(joiner.stderr(), "Start it with --seeds again");
        }
    }

    private static void assertBothServe(CoreCluster cluster) throws BrokerException {
        cluster.retry(broker -> broker.createTopic("events", TopicSettings.DEFAULT));
        assertEquals(0, cluster.append(EVENTS, "p", 0, "tea"));
        for (String nodeId : List.of("n0", "n1")) {
            cluster.awaitEndOffset(EVENTS, nodeId, 1);
            assertEquals(List.of("n0", "n1"), cluster.broker(nodeId).status().brokers());
        }
    }

    /** Also deletes the two files that summarize the log. The broker writes them again. */
    private static void cutBack(Path directory, String clusterId, Progress progress) throws IOException {
        Path group = directory.resolve("groups", clusterId);
        var entries = new ArrayList<LogEntryProto>();
        StoredLog.replay(group, (_, entry) -> entries.add(LogEntryProto.parseFrom(entry)));
        for (RaftLogFile file : RaftLogFile.list(group)) {
            Files.delete(file.path());
        }
        Files.deleteIfExists(group.resolve("current", "raft-meta.conf"));
        Disk.deleteRecursively(directory.resolve("marks"));

        long length = switch (progress) {
            case EMPTY -> 0;
            case REGISTERED -> indexOfChange(entries, 1);
            case JOINT -> indexOfChange(entries, 1) + 1;
            case COMPLETE -> indexOfChange(entries, 0) + 1;
        };
        var log = new ByteArrayOutputStream();
        log.write("RaftLog1".getBytes(US_ASCII));
        for (LogEntryProto entry : entries.subList(0, (int) length)) {
            var checksum = new CRC32C();
            entry.writeDelimitedTo(new CheckedOutputStream(log, checksum));
            new DataOutputStream(log).writeInt((int) checksum.getValue());
        }
        Files.write(group.resolve("current", "log_inprogress_0"), log.toByteArray());
    }

    /** Finds the first configuration with two voters and this many old ones. */
    private static long indexOfChange(List<LogEntryProto> entries, int oldVoters) {
        return entries.stream()
                .filter(entry -> entry.getConfigurationEntry().getPeersCount() == 2)
                .filter(entry -> entry.getConfigurationEntry().getOldPeersCount() == oldVoters)
                .findFirst()
                .orElseThrow()
                .getIndex();
    }
}
