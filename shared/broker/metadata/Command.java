package broker.metadata;

import broker.api.GroupStore;
import broker.api.PartitionId;
import broker.api.TopicSettings;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonSubTypes.Type;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Map;

/** An entry in the metadata group's Raft log, stored as JSON. A retry is safe unless a command says otherwise. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @Type(value = Command.Register.class, name = "register"),
    @Type(value = Command.CreateTopic.class, name = "createTopic"),
    @Type(value = Command.Move.class, name = "move"),
    @Type(value = Command.Settle.class, name = "settle"),
    @Type(value = Command.ReportLeader.class, name = "reportLeader"),
    @Type(value = Command.CommitOffsets.class, name = "commitOffsets"),
    @Type(value = Command.BeginGeneration.class, name = "beginGeneration"),
    @Type(value = Command.SetOffsets.class, name = "setOffsets"),
    @Type(value = Command.Barrier.class, name = "barrier")
})
public sealed interface Command {
    /** Every broker sends this when it starts. */
    record Register(Peer peer) implements Command {}

    /** Creates a topic, with a list of replicas for each partition. */
    record CreateTopic(String name, TopicSettings settings, List<List<Peer>> replicas) implements Command {}

    /** Gives a partition new replicas, if its assignment still has this version. */
    record Move(PartitionId partition, int version, List<Peer> replicas) implements Command {}

    /** Says that a Raft group has adopted this version of its assignment. */
    record Settle(PartitionId partition, int version) implements Command {}

    /** Tells the brokers without a replica where to forward requests. */
    record ReportLeader(PartitionId partition, String nodeId, long term) implements Command {}

    record CommitOffsets(String group, Map<PartitionId, Long> offsets) implements Command {}

    /** Fences the earlier generations of a consumer group. A retry is a conflict. */
    record BeginGeneration(String group, int generation) implements Command {}

    /** The commit of a Kafka client. It can move offsets backwards, so a late retry could undo a newer commit. */
    record SetOffsets(String group, int generation, Map<PartitionId, GroupStore.Position> positions)
            implements Command {}

    /** Changes nothing. A broker that has applied its own barrier has applied everything committed before it. */
    record Barrier() implements Command {}

    /** The result of applying a command. */
    enum Outcome {
        DONE,
        /** The command was valid, but there was nothing to do. */
        UNCHANGED,
        /** The command contradicts the metadata. */
        CONFLICT,
        LIMIT_REACHED,
        /** The broker must wait until its predecessor has left the metadata group. */
        TRY_AGAIN,
        /** The broker's data directory has been replaced by another. */
        RETIRED
    }
}
