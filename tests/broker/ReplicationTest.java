package broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.BrokerStatus;
import broker.api.CoreLimits;
import broker.api.LogRecord;
import broker.api.PartitionId;
import broker.api.TopicSettings;
import broker.core.Export;
import broker.storage.Disk;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
import testing.RealTime;

/** Several broker cores together: failover, restarts, joining, moving replicas and catching up. */
@RealTime
@Order(1)
class ReplicationTest {
    private static final PartitionId EVENTS = new PartitionId("events", 0);
    private static final long MIB = 1 << 20;

    @TempDir
    Path root;

    @Test
    void recordsRetriesAndOffsetsSurviveFailoverAndARestartInAnotherOrder() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0", "n1", "n2");
            cluster.retry(broker -> broker.createTopic("events", TopicSettings.DEFAULT));
            assertEquals(0, cluster.append(EVENTS, "p", 1, "a"));
            for (long offset = 0; offset < 6; offset++) {
                cluster.broker("n" + offset % 3).commitOffsets("g", Map.of(EVENTS, offset));
                assertEquals(
                        Map.of(EVENTS, offset),
                        cluster.broker("n" + (offset + 1) % 3).committedOffsets("g"));
            }

            var remaining = new ArrayList<>(List.of("n0", "n1", "n2"));
            String first = cluster.leaderOf(EVENTS, "n0");
            cluster.stop(first);
            remaining.remove(first);
            assertEquals(0, cluster.append(EVENTS, "p", 1, "a"), "the new leader recognizes the retry");
            assertEquals(1, cluster.append(EVENTS, "p", 2, "b"));

            String last = cluster.leaderOf(EVENTS, remaining.getFirst());
            remaining.remove(last);
            cluster.stop(remaining.getFirst());
            List<LogRecord> unconfirmed = List.of(new LogRecord(null, "c"));
            var refusal = assertThrows(
                    BrokerException.class, () -> cluster.broker(last).append(EVENTS, unconfirmed, Optional.empty()));
            assertTrue(Set.of(Kind.OUTCOME_UNKNOWN, Kind.UNAVAILABLE).contains(refusal.kind()), refusal::getMessage);
            assertThrows(BrokerException.class, () -> cluster.broker(last).committedOffsets("g"));
            cluster.stop(last);

            // The broker with the unconfirmed record stays down until the others have moved on without it.
            cluster.start(remaining.getFirst(), first);
            assertEquals(1, cluster.append(EVENTS, "p", 2, "b"), "the retry is recognized after a restart");
            assertEquals(2, cluster.append(EVENTS, "p", 3, "d"));
            cluster.start(last);
            cluster.awaitEndOffset(EVENTS, last, 3);
            assertEquals(List.of("a", "b", "d"), cluster.valuesFrom(EVENTS, 0));
            assertEquals(Map.of(EVENTS, 5L), cluster.retry(broker -> broker.committedOffsets("g")));
        }
    }

    @Test
    void joiningBrokersReceiveReplicasAndLeadershipAndADeadOnesReplicasMove() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.launch("n1", cluster.config("n1"));
            assertEquals(Optional.empty(), cluster.broker("n1").status().self().clusterId());
            cluster.stop("n1");

            cluster.start("n0");
            cluster.broker("n0").createTopic("events", new TopicSettings(4, 3, MIB));
            for (int i = 0; i < 4; i++) {
                cluster.append(new PartitionId("events", i), "p", 1, "value " + i);
            }
            cluster.start("n1", "n2", "n3");
            for (String nodeId : List.of("n0", "n1", "n2", "n3")) {
                cluster.await(nodeId + " holds three replicas and leads one", () -> {
                    List<BrokerStatus.Partition> partitions =
                            cluster.broker(nodeId).status().partitions();
                    return partitions.stream().noneMatch(BrokerStatus.Partition::moving)
                            && partitions.stream()
                                            .filter(status -> status.local().isPresent())
                                            .count()
                                    == 3
                            && partitions.stream()
                                            .filter(status -> status.leader().equals(Optional.of(nodeId)))
                                            .count()
                                    == 1;
                });
            }

            cluster.stop("n0");
            cluster.await(
                    "no partition depends on n0",
                    () -> cluster.broker("n1").status().partitions().stream()
                            .allMatch(status -> !status.moving()
                                    && Set.copyOf(status.replicas()).equals(Set.of("n1", "n2", "n3"))));
            for (int i = 0; i < 4; i++) {
                var partition = new PartitionId("events", i);
                assertEquals(0, cluster.append(partition, "p", 1, "value " + i));
                assertEquals(List.of("value " + i), cluster.valuesFrom(partition, 0));
            }

            cluster.start("n0");
            cluster.await(
                    "n0 leads again",
                    () -> cluster.broker("n0").status().partitions().stream()
                            .anyMatch(status ->
                                    !status.moving() && status.leader().equals(Optional.of("n0"))));
        }
    }

    @Test
    @FullRun
    void aLaggingAndAReplacedBrokerCatchUpAfterTheRaftLogIsPurged() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0", "n1", "n2");
            cluster.retry(broker -> broker.createTopic("events", new TopicSettings(1, 3, 4 * MIB)));
            assertEquals(0, cluster.append(EVENTS, "early", 1, "first"));
            cluster.awaitEndOffset(EVENTS, "n2", 1);
            cluster.stop("n2");

            // A leader holds the purge back for a while, so keep writing until both have purged.
            int count = 1;
            while (count < 60 || hasRaftLogFile(cluster, "log_(inprogress_\\d|\\d-\\d+)")) {
                assertEquals(count, cluster.append(EVENTS, "p", count, valueAt(count)));
                count++;
            }
            cluster.start("n2");
            cluster.awaitEndOffset(EVENTS, "n2", count);

            cluster.stop("n1");
            Disk.deleteRecursively(cluster.directory("n1"));
            cluster.start("n1");
            cluster.awaitEndOffset(EVENTS, "n1", count);
            cluster.await(
                    "the move has settled",
                    () -> !cluster.statusOf(EVENTS, "n1").orElseThrow().moving());

            // Only the two brokers that received snapshots remain, and they start from what they stored.
            Stream.of("n0", "n1", "n2").forEach(cluster::stop);
            cluster.start("n1", "n2");
            assertEquals(0, cluster.append(EVENTS, "early", 1, "first"), "the snapshot includes the producers");
            var deleted = assertThrows(BrokerException.class, () -> cluster.valuesFrom(EVENTS, 0));
            assertEquals(Kind.OFFSET_OUT_OF_RANGE, deleted.kind());
            BrokerStatus.Replica replica = cluster.statusOf(EVENTS, cluster.leaderOf(EVENTS, "n1"))
                    .orElseThrow()
                    .local()
                    .orElseThrow();
            assertTrue(replica.bytes() >= 4 * MIB && replica.bytes() < 7 * MIB, replica::toString);
            List<String> values = cluster.valuesFrom(EVENTS, replica.startOffset());
            assertEquals(count - replica.startOffset(), values.size());
            for (int i = 0; i < values.size(); i++) {
                assertEquals(valueAt(replica.startOffset() + i), values.get(i));
            }
        }
    }

    @Test
    @FullRun
    void aFollowerCatchesUpWhenItsLogEndsExactlyWhereTheLeadersNowStarts() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0", "n1", "n2");
            cluster.retry(broker -> broker.createTopic("events", new TopicSettings(1, 3, 4 * MIB)));
            // Two of these do not fit into one Raft log file, and each causes a checkpoint.
            String large = "x".repeat(1_500_000);
            cluster.append(EVENTS, "p", 0, large);
            cluster.awaitEndOffset(EVENTS, "n2", 1);
            cluster.stop("n2");
            cluster.append(EVENTS, "p", 1, large);
            int count = 2;
            while (hasRaftLogFile(cluster, "log_\\d-\\d")) {
                cluster.append(EVENTS, "p", count, "small");
                count++;
            }
            cluster.start("n2");
            cluster.awaitEndOffset(EVENTS, "n2", count);
        }
    }

    @Test
    @FullRun
    void aJoiningBrokerReceivesTheMetadataAsASnapshot() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0");
            cluster.retry(broker -> broker.createTopic("events", TopicSettings.DEFAULT));
            cluster.broker("n0").commitOffsets("early", Map.of(EVENTS, 7L));
            Path checkpoints = cluster.directory("n0")
                    .resolve(
                            "groups",
                            cluster.broker("n0").status().self().clusterId().orElseThrow(),
                            "sm");
            while (Disk.list(checkpoints).isEmpty()) {
                cluster.retry(broker -> broker.committedOffsets("early"));
            }
            cluster.start("n1");
            assertEquals(Map.of(EVENTS, 7L), cluster.broker("n1").committedOffsets("early"));
            cluster.awaitEndOffset(EVENTS, "n1", 0);
        }
    }

    @Test
    @FullRun
    void aBrokerThatWasDownDropsADeletedTopicAndServesItsSuccessor() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0", "n1", "n2");
            cluster.retry(broker -> broker.createTopic("events", TopicSettings.DEFAULT.withPartitions(2)));
            cluster.append(EVENTS, "p", 1, "old");
            cluster.awaitEndOffset(EVENTS, "n2", 1);
            cluster.stop("n2");

            cluster.retry(broker -> broker.currentSettings("events")); // waits for a controller
            cluster.broker("n1").deleteTopic("events");
            cluster.retry(broker -> broker.createTopic("events", TopicSettings.DEFAULT));
            assertEquals(0, cluster.append(EVENTS, "p", 1, "new"));
            assertEquals(1, cluster.append(EVENTS, "p", 2, "newer"));
            cluster.retry(broker -> {
                broker.deleteRecords(EVENTS, 1);
                return true;
            });
            cluster.append(EVENTS, "p", 3, "newest");
            cluster.start("n2");

            for (String nodeId : List.of("n0", "n1", "n2")) {
                cluster.awaitEndOffset(EVENTS, nodeId, 3);
                assertEquals(
                        2,
                        Disk.list(cluster.directory(nodeId).resolve("groups")).size());
                assertEquals(
                        2, Disk.list(cluster.directory(nodeId).resolve("marks")).size());
            }
            cluster.stop("n2");
            var export = new StringWriter();
            Export.write(cluster.directory("n2"), export);
            assertEquals("""
                {"topic":"events","partition":0,"offset":1,"value":"newer"}
                {"topic":"events","partition":0,"offset":2,"value":"newest"}
                """, export.toString());
        }
    }

    @Test
    @FullRun
    void aCutOffReplicaStopsServingAndHoldsTheNameOfItsDeletedTopic() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0", "n1", "n2");
            TopicSettings settings = new TopicSettings(1, 1, MIB);
            cluster.retry(broker -> broker.createTopic("events", settings));
            cluster.append(EVENTS, "p", 1, "old");
            String holder = cluster.leaderOf(EVENTS, "n0");
            String[] others =
                    Stream.of("n0", "n1", "n2").filter(id -> !id.equals(holder)).toArray(String[]::new);

            // For all that the holder knows, the others are running, and have deleted the topic.
            Stream.of(others).forEach(cluster::stop);
            BrokerCore cutOff = cluster.broker(holder);
            cluster.await("reads are refused", () -> isUnavailable(cutOff, broker -> broker.fetch(EVENTS, 0, 1)));
            List<LogRecord> lost = List.of(new LogRecord(null, "lost"));
            assertTrue(isUnavailable(cutOff, broker -> broker.append(EVENTS, lost, Optional.empty())));

            cluster.stop(holder);
            cluster.start(others);
            BrokerCore other = cluster.broker(others[0]);
            cluster.retry(broker -> broker.currentSettings("events")); // waits for a controller
            other.deleteTopic("events");
            var unfinished = assertThrows(BrokerException.class, () -> other.awaitDeletion("events", Duration.ZERO));
            assertContains(unfinished.getMessage(), "[" + holder + "]");
            var refusal = assertThrows(BrokerException.class, () -> other.createTopic("events", settings));
            assertEquals(Kind.DELETION_PENDING, refusal.kind());

            cluster.start(holder);
            other.awaitDeletion("events", CoreCluster.PATIENCE);
            cluster.retry(broker -> broker.createTopic("events", settings));
            assertEquals(List.of(), cluster.valuesFrom(EVENTS, 0));
        }
    }

    @Test
    @FullRun
    void anIntactReplicaThatHasMovedAwayIsKeptIfItsSuccessorsLackItsRecords() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0", "n1", "n2", "n3", "n4");
            cluster.retry(broker -> broker.createTopic("events", TopicSettings.DEFAULT));
            cluster.append(EVENTS, "p", 0, "first");
            List<String> replicas = cluster.statusOf(EVENTS, cluster.leaderOf(EVENTS, "n0"))
                    .orElseThrow()
                    .replicas();
            String intact = replicas.get(0);
            String restored = replicas.get(1);
            String lagging = replicas.get(2);
            replicas.forEach(nodeId -> cluster.awaitEndOffset(EVENTS, nodeId, 1));

            cluster.freezeFailureDetector();
            cluster.stop(restored);
            copy(cluster.directory(restored), root.resolve("backup"));
            cluster.start(restored);
            cluster.stop(lagging);
            cluster.append(EVENTS, "p", 1, "acknowledged");
            cluster.awaitEndOffset(EVENTS, intact, 2);
            Stream.of(intact, restored).forEach(cluster::stop);
            Disk.deleteRecursively(cluster.directory(restored));
            Files.move(root.resolve("backup"), cluster.directory(restored));
            cluster.start(restored, lagging);
            cluster.append(EVENTS, "q", 0, "new");
            cluster.thawFailureDetector();
            cluster.await(
                    "the replica has moved",
                    () -> cluster.statusOf(EVENTS, lagging)
                            .filter(status ->
                                    !status.moving() && !status.replicas().contains(intact))
                            .isPresent());

            cluster.launch(intact, cluster.config(intact));

            assertContains(cluster.awaitFatalError(), "knows to be committed");
            cluster.stop(intact);
            var export = new StringWriter();
            Export.write(cluster.directory(intact), export);
            assertContains(export.toString(), "acknowledged");
        }
    }

    private static boolean isUnavailable(BrokerCore broker, CoreCluster.Request<?> request) {
        try {
            request.sendTo(broker);
            return false;
        } catch (BrokerException e) {
            return e.kind() == Kind.UNAVAILABLE;
        }
    }

    @Test
    @FullRun
    void aLeaderDeletesNothingByARetentionThatNoControllerConfirms() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0", "n1");
            cluster.retry(
                    broker -> broker.createTopic("events", new TopicSettings(1, 1, CoreLimits.MIN_RETENTION_BYTES)));
            String leader = cluster.leaderOf(EVENTS, "n0");
            String other = leader.equals("n0") ? "n1" : "n0";
            cluster.stop(other);
            for (int i = 0; i < 10; i++) {
                cluster.append(EVENTS, "p", i, "x".repeat(1_000_000));
            }
            assertEquals(10, cluster.valuesFrom(EVENTS, 0).size());

            cluster.start(other);
            cluster.await(
                    "retention has caught up",
                    () -> cluster.broker(leader).status().self().storedBytes() < 2 * MIB);
        }
    }

    @Test
    void aSecondBrokerWithTheSameNodeIdIsRefused() throws Exception {
        try (var cluster = new CoreCluster(root)) {
            cluster.start("n0", "n1");
            cluster.launch("twin", cluster.config("n1", cluster.port("twin"), cluster.directory("twin")));
            String refusal = cluster.awaitFatalError();
            assertContains(refusal, "already has a broker with the node id n1");
            assertFalse(cluster.broker("twin").status().ready());
            assertEquals(List.of("n0", "n1"), cluster.broker("n0").status().brokers());
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.copy(from, to);
        for (Path entry : Disk.list(from)) {
            copy(entry, to.resolve(entry.getFileName()));
        }
    }

    private static String valueAt(long offset) {
        return offset + "x".repeat(100_000);
    }

    /** Returns whether n0 or n1 has such a file in the partition's Raft log. Names hold the first and last index. */
    private static boolean hasRaftLogFile(CoreCluster cluster, String namePattern) throws IOException {
        String metadataGroup = cluster.broker("n0").status().self().clusterId().orElseThrow();
        var files = new ArrayList<Path>();
        for (String nodeId : List.of("n0", "n1")) {
            for (Path group : Disk.list(cluster.directory(nodeId).resolve("groups"))) {
                if (!group.endsWith(metadataGroup)) {
                    files.addAll(Disk.list(group.resolve("current")));
                }
            }
        }
        return files.stream().anyMatch(file -> file.getFileName().toString().matches(namePattern));
    }
}
