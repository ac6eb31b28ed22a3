package broker.kafka;

import static java.util.Objects.requireNonNullElse;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.BrokerStatus;
import broker.api.GroupStore;
import broker.api.GroupStore.Position;
import broker.api.PartitionId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** Commits and lists a group's offsets. They are the same ones that HTTP shows. */
final class OffsetsHandler {
    private static final Position NOT_COMMITTED = new Position(-1, "");

    private final BrokerCore core;
    private final GroupCoordinator coordinator;

    OffsetsHandler(BrokerCore core, GroupCoordinator coordinator) {
        this.core = core;
        this.coordinator = coordinator;
    }

    OffsetCommitResponseData commit(OffsetCommitRequestData request) {
        int generation = Math.max(GroupStore.NO_GENERATION, request.generationIdOrMemberEpoch());
        coordinator.checkCommit(
                request.groupId(), new ConsumerGroup.Caller(request.memberId(), request.groupInstanceId(), generation));
        List<PartitionId> existing = core.status().partitions().stream()
                .map(BrokerStatus.Partition::id)
                .toList();
        var positions = new HashMap<PartitionId, Position>();
        var reply = new OffsetCommitResponseData();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            var results = new OffsetCommitResponseTopic().setName(topic.name());
            reply.topics().add(results);
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                var id = new PartitionId(topic.name(), partition.partitionIndex());
                var result = new OffsetCommitResponsePartition().setPartitionIndex(id.partition());
                results.partitions().add(result);
                String note = requireNonNullElse(partition.committedMetadata(), "");
                if (!existing.contains(id)) {
                    result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
                } else if (note.length() > Limits.MAX_NOTE_LENGTH) {
                    result.setErrorCode(Errors.OFFSET_METADATA_TOO_LARGE.code());
                } else {
                    positions.put(id, new Position(partition.committedOffset(), note));
                }
            }
        }
        try {
            if (!positions.isEmpty()) {
                core.groups().commit(request.groupId(), generation, positions);
            }
            return reply;
        } catch (BrokerException e) {
            throw ErrorCodes.ofGroup(e).exception();
        }
    }

    OffsetFetchResponseData fetch(OffsetFetchRequestData request) {
        Map<PartitionId, Position> positions = positionsOf(request.groupId());
        var topics = new LinkedHashMap<String, OffsetFetchResponseTopic>();
        for (PartitionId id : request.topics() == null ? positions.keySet() : partitionsOf(request)) {
            Position position = positions.getOrDefault(id, NOT_COMMITTED);
            var result = new OffsetFetchResponsePartition()
                    .setPartitionIndex(id.partition())
                    .setCommittedOffset(position.offset())
                    .setMetadata(position.note());
            topics.computeIfAbsent(id.topic(), name -> new OffsetFetchResponseTopic().setName(name))
                    .partitions()
                    .add(result);
        }
        return new OffsetFetchResponseData().setTopics(List.copyOf(topics.values()));
    }

    private Map<PartitionId, Position> positionsOf(String group) {
        coordinator.requireCoordinatorOf(group);
        try {
            return core.groups().positions(group);
        } catch (BrokerException e) {
            throw ErrorCodes.ofGroup(e).exception();
        }
    }

    private static Set<PartitionId> partitionsOf(OffsetFetchRequestData request) {
        var partitions = new LinkedHashSet<PartitionId>();
        for (OffsetFetchRequestTopic topic : request.topics()) {
            topic.partitionIndexes().forEach(index -> partitions.add(new PartitionId(topic.name(), index)));
        }
        return partitions;
    }
}
