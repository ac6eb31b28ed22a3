package broker.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * The settings of a topic.
 *
 * @param replicas copies of each partition; a smaller cluster keeps one per broker, and adds more as brokers join
 * @param retentionBytes a partition deletes old records as long as it keeps at least this many bytes
 * @param retentionMillis if present, a partition also deletes the records that are older than this
 * @param named the settings that a Kafka client has set, by Kafka's names, even if to their defaults
 */
public record TopicSettings(
        int partitions,
        int replicas,
        long retentionBytes,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) OptionalLong retentionMillis,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> named) {
    /** For a topic that is created over HTTP. */
    public static final TopicSettings DEFAULT = new TopicSettings(1, 3, 1L << 30);

    /** As in Kafka, there is no limit on the size. */
    public static final TopicSettings KAFKA_DEFAULT = DEFAULT.withRetentionBytes(Long.MAX_VALUE);

    public TopicSettings {
        named = named == null ? Set.of() : Collections.unmodifiableSet(new TreeSet<>(named));
    }

    public TopicSettings(int partitions, int replicas, long retentionBytes) {
        this(partitions, replicas, retentionBytes, OptionalLong.empty(), Set.of());
    }

    public TopicSettings withPartitions(int count) {
        return new TopicSettings(count, replicas, retentionBytes, retentionMillis, named);
    }

    /** Returns the settings that are in effect in a cluster of this size. */
    public TopicSettings on(int brokers) {
        return new TopicSettings(partitions, Math.min(replicas, brokers), retentionBytes, retentionMillis, named);
    }

    public TopicSettings withRetentionBytes(long bytes) {
        return new TopicSettings(partitions, replicas, bytes, retentionMillis, named);
    }

    public TopicSettings withRetentionMillis(OptionalLong millis) {
        return new TopicSettings(partitions, replicas, retentionBytes, millis, named);
    }

    /** Compares everything but {@link #named}. That only affects what tools show, and some releases do not store it. */
    public boolean hasSameEffectAs(TopicSettings other) {
        return withNamed(other.named).equals(other);
    }

    public TopicSettings withNamed(Set<String> names) {
        return new TopicSettings(partitions, replicas, retentionBytes, retentionMillis, names);
    }
}
