package broker.api;

/**
 * The settings of a topic, fixed when it is created.
 *
 * @param replicas copies of each partition; a smaller cluster keeps one per broker, and adds more as brokers join
 * @param retentionBytes each partition keeps at least this many bytes of its newest records
 */
public record TopicSettings(int partitions, int replicas, long retentionBytes) {
    public static final TopicSettings DEFAULT = new TopicSettings(1, 3, 1L << 30);
}
