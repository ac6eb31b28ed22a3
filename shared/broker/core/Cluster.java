package broker.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.LiveMembers;
import broker.api.PartitionId;
import broker.metadata.Assignment;
import broker.metadata.ClusterMetadata;
import broker.metadata.Command;
import broker.metadata.Command.Outcome;
import broker.metadata.Peer;
import broker.raft.Deadline;
import broker.raft.Group;
import broker.raft.RaftNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftClientReply;

/** The cluster as this broker sees it: its Raft groups, its copy of the metadata, and a way to change the metadata. */
final class Cluster {
    /** How long a request waits for a leader and a majority. */
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /** A broker is <i>offline</i> after this long without contact with the controller. Elections take less. */
    static final Duration OFFLINE_AFTER = Duration.ofSeconds(6);

    private record GroupName(PartitionId partition, int incarnation) {}

    private final Peer self;
    private final RaftNode raft;
    private final LiveMembers members;
    private final Map<PartitionId, Appender> appenders = new ConcurrentHashMap<>();

    /** Each request needs its group several times, and the hash is not cheap. */
    private final Map<GroupName, UUID> groupIds = new ConcurrentHashMap<>();

    private volatile UUID id;
    private volatile Deadline contactEnds = Deadline.after(OFFLINE_AFTER);

    Cluster(Peer self, RaftNode raft, LiveMembers members) {
        this.self = self;
        this.raft = raft;
        this.members = members;
    }

    Peer self() {
        return self;
    }

    /** Returns the cluster's random id, which is also the id of its metadata group. */
    Optional<UUID> id() {
        return Optional.ofNullable(id);
    }

    void setId(UUID id) {
        this.id = id;
    }

    /** Names a partition's group and directory. It is a hash, so no topic name reaches the file system. */
    static UUID groupId(UUID clusterId, PartitionId partition, int incarnation) {
        if (partition.equals(ClusterMetadata.METADATA)) {
            return clusterId;
        }
        String suffix = incarnation == 0 ? "" : "#" + incarnation;
        return UUID.nameUUIDFromBytes((clusterId + "/" + partition + suffix).getBytes(UTF_8));
    }

    UUID groupId(PartitionId partition, Assignment assignment) {
        return groupIds.computeIfAbsent(
                new GroupName(partition, assignment.incarnation()), name -> groupId(id, partition, name.incarnation()));
    }

    /** Returns this broker's replica of a partition, but none of a topic that it knows to be deleted. */
    Optional<Group> group(PartitionId partition) {
        return group(partition, metadata().assignment(partition));
    }

    Optional<Group> group(PartitionId partition, Assignment assignment) {
        return assignment.replicas().isEmpty() ? Optional.empty() : raft.group(groupId(partition, assignment));
    }

    Optional<Group> metadataGroup() {
        return id().flatMap(raft::group);
    }

    /** Returns whether no call has found a controller for a while. {@link Housekeeping} calls it regularly. */
    boolean isCutOff() {
        if (metadataGroup().flatMap(Group::leader).isPresent()) {
            contactEnds = Deadline.after(OFFLINE_AFTER);
        }
        return contactEnds.hasPassed();
    }

    /**
     * Refuses to serve a partition while this broker is cut off, if its topic could have been deleted meanwhile. That
     * takes a majority of the brokers besides a majority of the replicas, as in five brokers with three replicas.
     */
    void requireNoMissedDeletion(Group partition) throws BrokerException {
        if (!isCutOff()) {
            return;
        }
        int brokers = metadataGroup().map(Group::members).orElse(List.of()).size();
        if (majorityOf(brokers) + majorityOf(partition.members().size()) <= brokers) {
            throw noMajority();
        }
    }

    private static int majorityOf(int members) {
        return members / 2 + 1;
    }

    /** Refuses a client that wants to add records, or this many partitions, if this broker has no room for them. */
    void requireDiskSpace(int newPartitions) throws BrokerException {
        long shortfall = raft.reserve().shortfall(newPartitions);
        if (shortfall > 0) {
            throw new BrokerException(
                    Kind.DISK_FULL,
                    "The disk of broker " + self.nodeId() + " is too full for more "
                            + (newPartitions == 0 ? "records" : "partitions") + ". Free at least "
                            + Math.ceilDiv(shortfall, 1 << 20) + " MiB there, and retry.");
        }
    }

    void forgetDeletedPartitions() {
        groupIds.clear();
        appenders.keySet().retainAll(metadata().partitions().keySet());
    }

    Appender appender(PartitionId partition) {
        return appenders.computeIfAbsent(partition, _ -> new Appender(partition, this));
    }

    /** Returns this broker's copy of the metadata, which can be behind. */
    ClusterMetadata metadata() {
        return metadataGroup()
                .map(group -> ((MetadataStateMachine) group.stateMachine()).metadata())
                .orElseGet(() -> new ClusterMetadata(ClusterMetadata.State.EMPTY));
    }

    /**
     * Returns metadata with every change that was committed before the call. Asking the leader would not be enough:
     * after a pause it may have been replaced without knowing. Committing an entry proves that it has not.
     */
    ClusterMetadata freshMetadata() throws BrokerException {
        return freshMetadata(REQUEST_TIMEOUT);
    }

    ClusterMetadata freshMetadata(Duration timeout) throws BrokerException {
        try {
            submit(new Command.Barrier(), Deadline.after(timeout));
        } catch (BrokerException e) {
            throw noMajority();
        }
        return metadata();
    }

    /** Commits a command through the metadata group's leader, and waits until this broker has applied it too. */
    Outcome submit(Command command) throws BrokerException {
        return submit(command, Deadline.after(REQUEST_TIMEOUT));
    }

    private Outcome submit(Command command, Deadline deadline) throws BrokerException {
        byte[] entry = MetadataStateMachine.encode(command);
        boolean wasSent = false;
        while (!deadline.hasPassed()) {
            Optional<Group> group = metadataGroup();
            Optional<Peer> leader = group.flatMap(Group::leader);
            if (leader.isPresent()) {
                boolean isResend = wasSent;
                wasSent = true;
                Optional<RaftClientReply> reply = success(
                        leader.get().equals(self)
                                ? group.get().propose(entry)
                                : raft.proposeAt(leader.get().raftAddress(), id, entry),
                        deadline);
                var replica = (MetadataStateMachine) group.get().stateMachine();
                if (reply.isPresent() && replica.awaitApplied(reply.get().getLogIndex(), deadline)) {
                    // If a resend finds nothing to do, the copy whose reply was lost has probably done it.
                    Outcome outcome = outcomeOf(reply.get());
                    return isResend && outcome == Outcome.UNCHANGED ? Outcome.DONE : outcome;
                }
            }
            deadline.pause();
        }
        if (wasSent) {
            throw new BrokerException(
                    Kind.OUTCOME_UNKNOWN, "A majority of the brokers did not confirm the change. A retry is safe.");
        }
        throw noMajority();
    }

    /** Commits a command if this broker is the controller. It never retries, so no late copy can undo a newer one. */
    Outcome submitOnce(Command command) throws BrokerException {
        Group group = metadataGroup()
                .filter(Group::isLeader)
                .orElseThrow(() -> new BrokerException(Kind.UNAVAILABLE, "This broker is not the controller."));
        return success(group.propose(MetadataStateMachine.encode(command)), Deadline.after(REQUEST_TIMEOUT))
                .map(Cluster::outcomeOf)
                .orElseThrow(() -> new BrokerException(
                        Kind.OUTCOME_UNKNOWN, "A majority of the brokers did not confirm the change."));
    }

    /** Sends a command to a broker of a cluster that this broker has not joined. Only the leader gives an outcome. */
    Optional<Outcome> submitAt(String raftAddress, UUID clusterId, Command command) {
        var reply = raft.proposeAt(raftAddress, clusterId, MetadataStateMachine.encode(command));
        return success(reply, Deadline.after(REQUEST_TIMEOUT)).map(Cluster::outcomeOf);
    }

    private static Optional<RaftClientReply> success(CompletableFuture<RaftClientReply> reply, Deadline deadline) {
        try {
            return Optional.of(deadline.get(reply)).filter(RaftClientReply::isSuccess);
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        }
    }

    private static Outcome outcomeOf(RaftClientReply reply) {
        return Outcome.valueOf(reply.getMessage().getContent().toStringUtf8());
    }

    private static BrokerException noMajority() {
        return new BrokerException(
                Kind.UNAVAILABLE, "This broker cannot reach a majority of the brokers. Retry, or try another broker.");
    }

    /** Maps the node id of each live broker of this cluster, this one included, to the bytes that it stores. */
    Map<String, Long> liveLoad() {
        var load = new HashMap<String, Long>();
        for (LiveMembers.Member member : members.get()) {
            load.put(member.nodeId(), member.storedBytes());
        }
        load.put(self.nodeId(), storedBytes());
        return load;
    }

    /** Returns the node ids of the live brokers that the cluster has admitted. */
    Set<String> liveAndAdmitted() {
        return members.get().stream()
                .filter(member -> member.clusterId().equals(id().map(UUID::toString)))
                .map(LiveMembers.Member::nodeId)
                .collect(Collectors.toSet());
    }

    long storedBytes() {
        long bytes = 0;
        for (UUID groupId : raft.groupIds()) {
            if (raft.group(groupId).map(Group::stateMachine).orElse(null) instanceof PartitionStateMachine replica) {
                bytes += replica.status().bytes();
            }
        }
        return bytes;
    }
}
