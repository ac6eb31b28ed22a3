package broker.http;

import broker.api.JsonRecord;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;

/** The JSON bodies of requests and replies. In a request, a field that the client left out is null. */
final class Messages {
    private Messages() {}

    record TopicRequest(Integer partitions, Integer replicas, Long retentionBytes) {}

    record TopicReply(String name, int partitions, int replicas, long retentionBytes) {}

    @JsonInclude(Include.NON_NULL)
    record AppendRequest(List<NewRecord> records, String producer, Long sequence) {}

    @JsonInclude(Include.NON_NULL)
    record NewRecord(String key, String value, Integer partition) {}

    record AppendReply(List<Position> records) {}

    record Position(int partition, long offset) {}

    record ReadReply(List<JsonRecord> records, long nextOffset, long endOffset) {}

    record Offsets(List<CommittedOffset> offsets) {}

    record CommittedOffset(String topic, Integer partition, Long offset) {}

    @JsonInclude(Include.NON_EMPTY)
    record Health(String status, String node, List<String> leaderless) {}

    record ClusterStatus(
            String node,
            String profile,
            String metadataLeader,
            List<String> voters,
            List<MemberStatus> members,
            List<PartitionStatus> partitions) {}

    record MemberStatus(String id, String url, Load load) {}

    record Load(long storedBytes) {}

    record PartitionStatus(String topic, int partition, String leader, List<String> replicas, boolean moving) {}
}
