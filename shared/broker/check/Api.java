package broker.check;

import java.util.List;

/** The JSON documents of the broker's HTTP interface, as docs/broker.adoc specifies them. Null means absent. */
public final class Api {
    /** The most records in one append or read. */
    public static final int MAX_RECORDS = 10_000;

    private Api() {}

    public record TopicSettings(Integer partitions, Integer replicas, Long retentionBytes) {
        /** For a topic that keeps all its records. */
        public static TopicSettings of(int partitions, int replicas) {
            return new TopicSettings(partitions, replicas, null);
        }
    }

    public record NewRecord(Integer partition, String key, String value) {
        public static NewRecord to(int partition, String value) {
            return new NewRecord(partition, null, value);
        }
    }

    /** A producer and a sequence number make it safe to send the same append again. */
    public record Append(List<NewRecord> records, String producer, Long sequence) {}

    /** Where a record was appended. */
    public record Position(int partition, long offset) {}

    record Appended(List<Position> records) {}

    public record StoredRecord(long offset, String key, String value) {}

    /** The reply to a read. */
    public record Page(List<StoredRecord> records, long nextOffset, long endOffset) {}

    public record CommittedOffset(String topic, int partition, long offset) {}

    record GroupOffsets(List<CommittedOffset> offsets) {}

    /** One broker's view of the cluster. */
    public record Status(
            String node, String metadataLeader, List<String> voters, List<Member> members, List<Partition> partitions) {
        public List<Partition> partitionsOf(String topic) {
            return partitions.stream()
                    .filter(partition -> partition.topic().equals(topic))
                    .toList();
        }
    }

    public record Member(String id, String url) {}

    public record Partition(String topic, int partition, String leader, List<String> replicas, boolean moving) {}

    /** An RFC 9457 error document. */
    record Problem(String code, String detail, Boolean mayHaveHappened) {}
}
