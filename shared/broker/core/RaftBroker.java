package broker.core;

import broker.api.BrokerConfig;
import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.BrokerStatus;
import broker.api.CoreLimits;
import broker.api.FatalException;
import broker.api.FetchResult;
import broker.api.GroupStore;
import broker.api.KafkaBatch;
import broker.api.LiveMembers;
import broker.api.PartitionId;
import broker.api.ProducerIds;
import broker.api.ProducerSequence;
import broker.api.ReadResult;
import broker.api.TimedOffset;
import broker.api.TopicSettings;
import broker.metadata.Assignment;
import broker.metadata.ClusterMetadata;
import broker.metadata.Command;
import broker.metadata.Command.Outcome;
import broker.metadata.Peer;
import broker.metadata.Placement;
import broker.raft.Deadline;
import broker.raft.Group;
import broker.storage.AppendEntry.Append;
import broker.storage.DataDirectory;
import broker.storage.Disk;
import broker.storage.KafkaProducerTable;
import broker.storage.PartitionLog;
import broker.storage.ProducerTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The broker's core: start reading here.
 *
 * <p>The cluster has one Raft group for its metadata, in which every broker votes, and one Raft group per partition. An
 * append goes through the partition's {@link Appender} into the Raft log, and from there into the {@link
 * PartitionStateMachine} of each replica. Topics and committed offsets go through {@link Cluster#submit} into the
 * {@link ClusterMetadata}. In the background, {@link Placement} decides where partitions belong, and the {@link
 * Reconciler} of each broker moves them there.
 */
public final class RaftBroker implements BrokerCore {
    private final Lifecycle lifecycle;
    private final Cluster cluster;
    private final Topics topics;

    private RaftBroker(Lifecycle lifecycle) {
        this.lifecycle = lifecycle;
        this.cluster = lifecycle.cluster();
        this.topics = new Topics(cluster);
    }

    /**
     * Starts a broker, without waiting for any other.
     *
     * @param onFatal called at most once, from any thread, if the broker cannot go on; it should end the process
     */
    public static BrokerCore start(BrokerConfig config, LiveMembers members, Consumer<FatalException> onFatal)
            throws FatalException {
        var lifecycle = new Lifecycle(config, members, onFatal);
        lifecycle.start();
        return new RaftBroker(lifecycle);
    }

    /** Returns whether the directory belongs to a cluster. It changes nothing there. */
    public static boolean hasData(Path dataDirectory) throws FatalException {
        try {
            return DataDirectory.hasData(dataDirectory);
        } catch (IOException e) {
            throw Disk.explain(dataDirectory, e);
        }
    }

    /** Returns whether a broker began to found a cluster in this directory, and has never reported that it is ready. */
    public static boolean isFounding(Path dataDirectory) {
        return DataDirectory.isFounding(dataDirectory);
    }

    /** Call this after a broker has reported that it is ready. */
    public static void endFounding(Path dataDirectory) throws FatalException {
        try {
            DataDirectory.endFounding(dataDirectory);
        } catch (IOException e) {
            throw Disk.explain(dataDirectory, e);
        }
    }

    @Override
    public Optional<UUID> clusterId() {
        return cluster.id();
    }

    @Override
    public boolean createTopic(String name, TopicSettings settings) throws BrokerException {
        return topics.create(name, settings);
    }

    @Override
    public void alterTopic(String name, UnaryOperator<TopicSettings> change) throws BrokerException {
        topics.alter(name, change);
    }

    @Override
    public void deleteTopic(String name) throws BrokerException {
        topics.delete(name);
    }

    @Override
    public void awaitDeletion(String name, Duration wait) throws BrokerException {
        topics.awaitDeletion(name, wait);
    }

    @Override
    public TopicSettings currentSettings(String topic) throws BrokerException {
        return Topics.settingsIn(cluster.freshMetadata(), topic);
    }

    @Override
    public Optional<TopicSettings> topic(String name) throws BrokerException {
        Optional<TopicSettings> known = cluster.metadata().topic(name);
        return known.isPresent() ? known : cluster.freshMetadata().topic(name);
    }

    @Override
    public long append(PartitionId partition, KafkaBatch batch, Optional<ProducerSequence> sequence)
            throws BrokerException {
        topics.requireExists(partition);
        Deadline deadline = Deadline.after(Cluster.REQUEST_TIMEOUT);
        awaitLeadership(partition, deadline);
        var append = new Append(sequence, batch);
        Require.range("size of an append", append.encodedSize(), 1, CoreLimits.MAX_APPEND_BYTES);
        cluster.requireDiskSpace(0);
        OptionalLong offset = cluster.appender(partition).append(append, deadline);
        while (offset.isEmpty()) {
            awaitLeadership(partition, deadline);
            offset = cluster.appender(partition).append(append, deadline);
        }
        if (offset.getAsLong() == ProducerTable.FULL) {
            throw new BrokerException(
                    Kind.TOO_MANY_PRODUCERS,
                    "Partition " + partition + " has had " + CoreLimits.MAX_PRODUCERS + " producers within "
                            + CoreLimits.PRODUCER_EXPIRY_WHEN_FULL.toMinutes()
                            + " minutes, which is the limit. Reuse a producer, or retry later.");
        }
        if (offset.getAsLong() == ProducerTable.STALE_ROUTING) {
            throw new BrokerException(
                    Kind.UNAVAILABLE, "Topic " + partition.topic() + " has just gained partitions. Retry.");
        }
        if (offset.getAsLong() == KafkaProducerTable.STALE_EPOCH) {
            throw new BrokerException(
                    Kind.STALE_EPOCH, "Partition " + partition + " has seen a later epoch of this producer.");
        }
        if (offset.getAsLong() == ProducerTable.CONFLICT && sequence.isEmpty()) {
            throw new BrokerException(
                    Kind.SEQUENCE_CONFLICT, "The batch does not follow this producer's last one in " + partition + ".");
        }
        if (offset.getAsLong() == ProducerTable.CONFLICT) {
            throw new BrokerException(
                    Kind.SEQUENCE_CONFLICT,
                    "Partition " + partition + " has seen this sequence number or a higher one from this producer, and"
                            + " the records are not a retry of one of its last " + CoreLimits.REMEMBERED_APPENDS
                            + " appends. Give new records a higher sequence number.");
        }
        return offset.getAsLong();
    }

    @Override
    public ReadResult read(PartitionId partition, long offset, int maxRecords, Duration wait) throws BrokerException {
        Require.range("offset", offset, 0, Long.MAX_VALUE);
        Require.range("number of records", maxRecords, 1, Integer.MAX_VALUE);
        topics.requireExists(partition);
        Deadline waitEnds = Deadline.after(wait);
        Optional<ReadResult> result = Optional.empty();
        while (result.isEmpty()) {
            Group group = awaitConfirmedLeadership(partition);
            result = PartitionStateMachine.of(group).read(offset, maxRecords, waitEnds);
        }
        return result.get();
    }

    @Override
    public FetchResult fetch(PartitionId partition, long offset, int maxBytes) throws BrokerException {
        return PartitionStateMachine.of(confirmedLeader(partition))
                .query(log -> log.fetch(offset, Math.min(maxBytes, CoreLimits.MAX_READ_BYTES)));
    }

    @Override
    public Optional<TimedOffset> firstSince(PartitionId partition, long timestamp) throws BrokerException {
        return PartitionStateMachine.of(confirmedLeader(partition)).query(log -> log.firstSince(timestamp));
    }

    @Override
    public Optional<TimedOffset> newest(PartitionId partition) throws BrokerException {
        return PartitionStateMachine.of(confirmedLeader(partition)).query(PartitionLog::newest);
    }

    @Override
    public long startOffset(PartitionId partition) {
        return cluster.group(partition)
                .map(group -> PartitionStateMachine.of(group).status().startOffset())
                .orElse(-1L);
    }

    @Override
    public void deleteRecords(PartitionId partition, long offset) throws BrokerException {
        Group group = confirmedLeader(partition);
        BrokerStatus.Replica replica = PartitionStateMachine.of(group).status();
        if (offset < 0 || offset > replica.endOffset()) {
            throw new BrokerException(
                    Kind.OFFSET_OUT_OF_RANGE, "The offset must be between 0 and " + replica.endOffset() + ".");
        }
        if (offset > replica.startOffset()) {
            cluster.appender(partition).trim(group, offset);
        }
    }

    @Override
    public void awaitRecords(Map<PartitionId, Long> offsets, Duration wait) {
        var watcher = new CompletableFuture<Void>();
        offsets.forEach((partition, offset) -> {
            Optional<Group> led = cluster.group(partition).filter(Group::isLeader);
            if (led.isPresent() && led.get().stateMachine() instanceof PartitionStateMachine replica) {
                replica.watch(offset, watcher);
            } else {
                watcher.complete(null);
            }
        });
        watcher.completeOnTimeout(null, wait.toNanos(), TimeUnit.NANOSECONDS).join();
    }

    /** Does not wait for an election, which would hold up the other partitions of the same request. */
    private Group confirmedLeader(PartitionId partition) throws BrokerException {
        if (!cluster.metadata().hasPartition(partition)) {
            throw new BrokerException(Kind.NOT_FOUND, "This broker knows no partition " + partition + ".");
        }
        Optional<Group> group = cluster.group(partition);
        boolean isConfirmed =
                group.isPresent() && group.get().confirmLeadership(Deadline.after(Cluster.REQUEST_TIMEOUT));
        if (!isConfirmed) {
            throw new BrokerException(Kind.UNAVAILABLE, "This broker does not lead partition " + partition + ".");
        }
        cluster.requireNoMissedDeletion(group.get());
        return group.get();
    }

    /** A leader that has been replaced without knowing it would miss the appends that its successor acknowledged. */
    private Group awaitConfirmedLeadership(PartitionId partition) throws BrokerException {
        Deadline deadline = Deadline.after(Cluster.REQUEST_TIMEOUT);
        while (true) {
            Group group = awaitLeadership(partition, deadline);
            boolean isConfirmed = group.confirmLeadership(deadline);
            if (isConfirmed) {
                return group;
            }
            deadline.pause();
        }
    }

    /** Returns the group if this broker leads it, and throws if another does. During an election, it waits. */
    private Group awaitLeadership(PartitionId partition, Deadline deadline) throws BrokerException {
        while (!deadline.hasPassed()) {
            Optional<Group> led = cluster.group(partition).filter(Group::isLeader);
            if (led.isPresent()) {
                cluster.requireNoMissedDeletion(led.get());
                return led.get();
            }
            topics.requireExists(partition); // The topic may have been deleted during the wait.
            Optional<String> leader = leaderOf(partition, cluster.metadata().assignment(partition));
            if (leader.isPresent() && !leader.get().equals(cluster.self().nodeId())) {
                throw BrokerException.notLeader(partition, leader.get());
            }
            if (cluster.isCutOff()) {
                break; // No election will end soon, and a Kafka client has more requests queued behind this one.
            }
            deadline.pause();
        }
        throw new BrokerException(
                Kind.UNAVAILABLE,
                "Partition " + partition + " has no leader with a majority of its replicas. Retry, or start the"
                        + " brokers that are down.");
    }

    /** A member of the group knows the leader first hand. Other brokers rely on the leader's report. */
    private Optional<String> leaderOf(PartitionId partition, Assignment assignment) {
        Optional<Group> member = cluster.group(partition)
                .filter(group -> group.isOpen() && group.members().contains(cluster.self()));
        if (member.isPresent() && assignment.replicas().contains(cluster.self())) {
            return member.get().leader().map(Peer::nodeId);
        }
        return Optional.ofNullable(assignment.leader());
    }

    @Override
    public void commitOffsets(String group, Map<PartitionId, Long> offsets) throws BrokerException {
        for (var entry : offsets.entrySet()) {
            topics.requireExists(entry.getKey());
            Require.range("offset", entry.getValue(), 0, Long.MAX_VALUE);
        }
        Outcome outcome = cluster.submit(new Command.CommitOffsets(group, offsets));
        Require.that(outcome != Outcome.LIMIT_REACHED, ReplicatedGroups.FULL);
    }

    @Override
    public Map<PartitionId, Long> committedOffsets(String group) throws BrokerException {
        return cluster.freshMetadata().committedOffsets(group);
    }

    @Override
    public long newProducerId() {
        return ProducerIds.after(cluster.metadata().deletions());
    }

    @Override
    public GroupStore groups() {
        return new ReplicatedGroups(cluster);
    }

    @Override
    public Path dataDirectory() {
        return lifecycle.dataDirectory();
    }

    @Override
    public BrokerStatus status() {
        Set<String> offline = cluster.metadata().offline();
        var partitions = new ArrayList<BrokerStatus.Partition>();
        cluster.metadata().partitions().forEach((id, assignment) -> {
            Optional<BrokerStatus.Replica> local = cluster.group(id)
                    .map(group -> PartitionStateMachine.of(group).status());
            Optional<String> leader =
                    leaderOf(id, assignment).filter(nodeId -> local.isPresent() || !offline.contains(nodeId));
            partitions.add(new BrokerStatus.Partition(
                    id,
                    leader,
                    Optional.ofNullable(assignment.leader()),
                    nodeIds(assignment.replicas()),
                    assignment.moving(),
                    local));
        });
        Peer self = cluster.self();
        List<Peer> voters = voters();
        Optional<String> controller =
                cluster.metadataGroup().flatMap(Group::leader).map(Peer::nodeId);
        boolean hasJoined = cluster.metadataGroup().filter(Group::hasJoined).isPresent();
        boolean isReady = lifecycle.isRegistered() && hasJoined && controller.isPresent();
        var member = new LiveMembers.Member(
                self.nodeId(), self.raftAddress(), cluster.id().map(UUID::toString), cluster.storedBytes());
        return new BrokerStatus(member, isReady, controller, nodeIds(voters), offline, partitions);
    }

    @Override
    public List<String> knownRaftAddresses() {
        return voters().stream().map(Peer::raftAddress).toList();
    }

    private List<Peer> voters() {
        return cluster.metadataGroup().map(Group::members).orElse(List.of()).stream()
                .sorted(Comparator.comparing(Peer::nodeId))
                .toList();
    }

    @Override
    public void close() {
        lifecycle.close();
    }

    private static List<String> nodeIds(List<Peer> peers) {
        return peers.stream().map(Peer::nodeId).toList();
    }
}
