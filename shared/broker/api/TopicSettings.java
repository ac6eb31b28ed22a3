package broker.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.OptionalLong;

/**
 * The settings of a topic.
 *
 * @param replicas copies of each partition; a smaller cluster keeps one per broker, and adds more as brokers join
 * @param retentionBytes a partition deletes old records as long as it keeps at least this many bytes
 * @param retentionMillis if present, a partition also deletes the records that are older than this
 */
public record TopicSettings(
        int partitions,
        int replicas,
        long retentionBytes,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) OptionalLong retentionMillis) {
    public static final TopicSettings DEFAULT = new TopicSettings(1, 3, 1L << 30);

    public TopicSettings(int partitions, int replicas, long retentionBytes) {
        this(partitions, replicas, retentionBytes, OptionalLong.empty());
    }

    public TopicSettings withPartitions(int count) {
        return new TopicSettings(count, replicas, retentionBytes, retentionMillis);
    }

    /** Returns the settings that are in effect in a cluster of this size. */
    public TopicSettings on(int brokers) {
        return new TopicSettings(partitions, Math.min(replicas, brokers), retentionBytes, retentionMillis);
    }

    public TopicSettings withRetentionBytes(long bytes) {
        return new TopicSettings(partitions, replicas, bytes, retentionMillis);
    }

    public TopicSettings withRetentionMillis(OptionalLong millis) {
        return new TopicSettings(partitions, replicas, retentionBytes, millis);
    }
}
