package broker.api;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Everything behind the HTTP and Kafka APIs. All methods are thread-safe, and block for at most a few seconds.
 *
 * <p>Any broker serves topics and committed offsets. Only the leader of a partition serves {@link #append} and {@link
 * #read}: the other brokers throw a {@link BrokerException} that names the broker to try.
 */
public interface BrokerCore extends AutoCloseable {
    /** Returns nothing until this broker has founded or joined a cluster. */
    Optional<UUID> clusterId();

    /** Creates a topic and returns true, or returns false if it exists with the same settings. */
    boolean createTopic(String name, TopicSettings settings) throws BrokerException;

    /** Returns a topic's settings. An empty result is never stale: the topic did not exist when the call began. */
    Optional<TopicSettings> topic(String name) throws BrokerException;

    /** Returns a topic's settings, with every change that was acknowledged before the call. */
    TopicSettings currentSettings(String topic) throws BrokerException;

    /** Changes a topic's retention, or adds partitions. After a concurrent change, it calls {@code change} again. */
    void alterTopic(String name, UnaryOperator<TopicSettings> change) throws BrokerException;

    /**
     * Deletes a topic and its committed offsets. Each broker deletes its replicas as soon as it learns of that. While the
     * deletion is pending, another call changes nothing.
     */
    void deleteTopic(String name) throws BrokerException;

    /**
     * Waits until no partition of a deleted topic has a majority of its replicas left. Only then is the name free.
     *
     * @throws BrokerException of kind {@code DELETION_PENDING} if that takes longer than {@code wait}
     */
    void awaitDeletion(String name, Duration wait) throws BrokerException;

    /**
     * Appends records at consecutive offsets, all or none, and returns the first offset once a majority of the replicas
     * has them on disk. A retry with the same {@code sequence} appends nothing and returns the original offset.
     * The batch of a Kafka producer carries its own sequence numbers instead. For a probe, see {@link Routing}.
     */
    long append(PartitionId partition, KafkaBatch batch, Optional<ProducerSequence> sequence) throws BrokerException;

    /** Appends the records as one batch, with the current time as their timestamp. */
    default long append(PartitionId partition, List<LogRecord> records, Optional<ProducerSequence> sequence)
            throws BrokerException {
        if (records.isEmpty()) {
            throw new BrokerException(BrokerException.Kind.INVALID, "An append needs at least one record.");
        }
        return append(partition, KafkaBatch.of(records, System.currentTimeMillis()), sequence);
    }

    /**
     * Reads up to {@code maxRecords} records from {@code offset}, waiting up to {@code wait} for the first one. The
     * read sees every append that was acknowledged before the call.
     */
    ReadResult read(PartitionId partition, long offset, int maxRecords, Duration wait) throws BrokerException;

    /**
     * Like {@link #read}, but returns whole batches, and waits neither for records nor for an election. The first
     * batch may exceed {@code maxBytes}. If that is 0, the result has only the partition's start and end.
     */
    FetchResult fetch(PartitionId partition, long offset, int maxBytes) throws BrokerException;

    /** Waits until a {@link #fetch} at one of these offsets has something to report, but at most for {@code wait}. */
    void awaitRecords(Map<PartitionId, Long> offsets, Duration wait);

    /** Finds the first record whose timestamp is at least {@code timestamp}. Only the leader serves this. */
    Optional<TimedOffset> firstSince(PartitionId partition, long timestamp) throws BrokerException;

    /** Finds the record with the highest timestamp. Only the leader serves this. */
    Optional<TimedOffset> newest(PartitionId partition) throws BrokerException;

    /** Returns the offset of the oldest record in this broker's replica, or -1 if it has no replica. */
    long startOffset(PartitionId partition);

    /** Deletes the records before {@code offset}. Only the leader serves this. */
    void deleteRecords(PartitionId partition, long offset) throws BrokerException;

    /** Returns an id for an idempotent Kafka producer, without contacting another broker. */
    long newProducerId();

    GroupStore groups();

    Path dataDirectory();

    /** Commits a consumer group's offsets, all or none. A committed offset never moves backwards. */
    void commitOffsets(String group, Map<PartitionId, Long> offsets) throws BrokerException;

    /** Returns a consumer group's offsets, including every commit that was acknowledged before the call. */
    Map<PartitionId, Long> committedOffsets(String group) throws BrokerException;

    /** Returns this broker's view of the cluster, without contacting another broker. */
    BrokerStatus status();

    /** Returns the {@code host:port} of each broker's Raft server as stored on disk. Valid right after a restart. */
    List<String> knownRaftAddresses();

    @Override
    void close();
}
