package broker;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.BrokerStatus;
import broker.api.FetchResult;
import broker.api.GroupStore;
import broker.api.KafkaBatch;
import broker.api.PartitionId;
import broker.api.ProducerSequence;
import broker.api.ReadResult;
import broker.api.TimedOffset;
import broker.api.TopicSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A broker with a planted bug: the leader acknowledges an append at once, and replicates it two seconds later. Killing
 * a leader therefore loses acknowledged records, which the judge must notice. It takes the same flags as the broker.
 */
public final class EarlyAcknowledgement implements BrokerCore {
    private static final Duration REPLICATION_DELAY = Duration.ofSeconds(2);

    private final BrokerCore core;
    private final ScheduledExecutorService replicator = Executors.newSingleThreadScheduledExecutor();
    private final Map<PartitionId, Long> promisedEndOffsets = new HashMap<>();

    private EarlyAcknowledgement(BrokerCore core) {
        this.core = core;
    }

    public static void main(String[] args) {
        Broker.run(args, EarlyAcknowledgement::new);
    }

    @Override
    public long append(PartitionId partition, KafkaBatch batch, Optional<ProducerSequence> sequence)
            throws BrokerException {
        // The read fails unless this broker leads the partition.
        long endOffset = core.read(partition, Long.MAX_VALUE, 1, Duration.ZERO).endOffset();
        synchronized (this) {
            long offset = Math.max(endOffset, promisedEndOffsets.getOrDefault(partition, 0L));
            promisedEndOffsets.put(partition, offset + batch.count());
            replicator.schedule(
                    () -> core.append(partition, batch, sequence), REPLICATION_DELAY.toMillis(), TimeUnit.MILLISECONDS);
            return offset;
        }
    }

    @Override
    public boolean createTopic(String name, TopicSettings settings) throws BrokerException {
        return core.createTopic(name, settings);
    }

    @Override
    public Optional<TopicSettings> topic(String name) throws BrokerException {
        return core.topic(name);
    }

    @Override
    public ReadResult read(PartitionId partition, long offset, int maxRecords, Duration wait) throws BrokerException {
        return core.read(partition, offset, maxRecords, wait);
    }

    @Override
    public FetchResult fetch(PartitionId partition, long offset, int maxBytes) throws BrokerException {
        return core.fetch(partition, offset, maxBytes);
    }

    @Override
    public void awaitRecords(Map<PartitionId, Long> offsets, Duration wait) {
        core.awaitRecords(offsets, wait);
    }

    @Override
    public Optional<TimedOffset> firstSince(PartitionId partition, long timestamp) throws BrokerException {
        return core.firstSince(partition, timestamp);
    }

    @Override
    public GroupStore groups() {
        return core.groups();
    }

    @Override
    public void commitOffsets(String group, Map<PartitionId, Long> offsets) throws BrokerException {
        core.commitOffsets(group, offsets);
    }

    @Override
    public Map<PartitionId, Long> committedOffsets(String group) throws BrokerException {
        return core.committedOffsets(group);
    }

    @Override
    public BrokerStatus status() {
        return core.status();
    }

    @Override
    public List<String> knownRaftAddresses() {
        return core.knownRaftAddresses();
    }

    @Override
    public void close() {
        replicator.shutdownNow();
        core.close();
    }
}
