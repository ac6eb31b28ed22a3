package broker.api;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything behind the HTTP layer. All methods are thread-safe, and block for at most a few seconds.
 *
 * <p>Any broker serves topics and committed offsets. Only the leader of a partition serves {@link #append} and {@link
 * #read}: the other brokers throw a {@link BrokerException} that names the broker to try.
 */
public interface BrokerCore extends AutoCloseable {
    /** Creates a topic and returns true, or returns false if it exists with the same settings. */
    boolean createTopic(String name, TopicSettings settings) throws BrokerException;

    /** Returns a topic's settings. An empty result is never stale: the topic did not exist when the call began. */
    Optional<TopicSettings> topic(String name) throws BrokerException;

    /**
     * Appends records at consecutive offsets, all or none, and returns the first offset once a majority of the replicas
     * has them on disk. A retry with the same {@code sequence} appends nothing and returns the original offset.
     */
    long append(PartitionId partition, List<LogRecord> records, Optional<ProducerSequence> sequence)
            throws BrokerException;

    /**
     * Reads up to {@code maxRecords} records from {@code offset}, waiting up to {@code wait} for the first one. The
     * read sees every append that was acknowledged before the call.
     */
    ReadResult read(PartitionId partition, long offset, int maxRecords, Duration wait) throws BrokerException;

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
