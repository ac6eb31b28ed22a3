package broker.storage;

import broker.api.CoreLimits;
import broker.api.ProducerIds;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * The {@link ProducerTable} for Kafka's producers. They number their records without gaps, so they can have several
 * batches in flight: if one is lost, the partition refuses those after it, and the order is kept.
 */
public final class KafkaProducerTable {
    /** Stands in for an offset when the producer has since used a higher epoch. */
    public static final long STALE_EPOCH = -2;

    /** One batch that was appended. */
    public record Receipt(int firstSequence, int lastSequence, long offset) {}

    /** A producer's latest batches, oldest first. It raises its epoch to start again from sequence number 0. */
    public record Producer(Long id, short epoch, List<Receipt> receipts, long lastAppendMillis)
            implements RecentProducers.Entry<Long, Producer> {
        @Override
        public Producer withLastAppend(long millis) {
            return new Producer(id, epoch, receipts, millis);
        }
    }

    private final RecentProducers<Long, Producer> producers;

    public KafkaProducerTable(List<Producer> checkpointed, boolean mayHaveForgotten) {
        producers = new RecentProducers<>(checkpointed, mayHaveForgotten);
    }

    void advanceTo(long millis) {
        producers.advanceTo(millis);
    }

    /** Returns whether an unknown producer could be an expired one, which goes on with its next sequence number. */
    public boolean mayHaveForgotten() {
        return producers.mayHaveForgotten();
    }

    /** Returns a retry's original offset, a negative number for a refusal, or nothing if new. */
    OptionalLong lookUp(RecordBatch batch, int incarnation) {
        Producer producer = producers.get(batch.producerId());
        if (producer == null) {
            boolean mayBeContinuing = mayHaveForgotten() || ProducerIds.predates(batch.producerId(), incarnation);
            return producers.hasRoom()
                    ? newIf(batch.baseSequence() == 0 || mayBeContinuing)
                    : OptionalLong.of(ProducerTable.FULL);
        }
        if (batch.producerEpoch() < producer.epoch()) {
            return OptionalLong.of(STALE_EPOCH);
        }
        if (batch.producerEpoch() > producer.epoch()) {
            return newIf(batch.baseSequence() == 0);
        }
        for (Receipt receipt : producer.receipts()) {
            if (receipt.firstSequence() == batch.baseSequence() && receipt.lastSequence() == batch.lastSequence()) {
                return OptionalLong.of(receipt.offset());
            }
        }
        int last = producer.receipts().getLast().lastSequence();
        return newIf(batch.baseSequence() == DefaultRecordBatch.incrementSequence(last, 1));
    }

    private static OptionalLong newIf(boolean isInOrder) {
        return isInOrder ? OptionalLong.empty() : OptionalLong.of(ProducerTable.CONFLICT);
    }

    void remember(RecordBatch batch, long offset) {
        var receipts = new ArrayList<Receipt>();
        Producer known = producers.get(batch.producerId());
        if (known != null && known.epoch() == batch.producerEpoch()) {
            receipts.addAll(known.receipts());
        }
        receipts.add(new Receipt(batch.baseSequence(), batch.lastSequence(), offset));
        if (receipts.size() > CoreLimits.REMEMBERED_APPENDS) {
            receipts.removeFirst();
        }
        producers.put(
                new Producer(batch.producerId(), batch.producerEpoch(), List.copyOf(receipts), producers.nowMillis()));
    }

    long latestMillis() {
        return producers.latestMillis();
    }

    public List<Producer> producers() {
        return producers.toList();
    }
}
