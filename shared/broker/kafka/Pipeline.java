package broker.kafka;

import broker.api.CoreLimits;
import broker.api.PartitionId;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * The batches that idempotent producers have sent ahead on one connection. If one fails and will be retried, those
 * behind it get the same error without being tried.
 *
 * <p>Otherwise they could get {@code OUT_OF_ORDER_SEQUENCE_NUMBER}, or an error that is final. librdkafka answers both
 * by sending all its unacknowledged batches again under a new epoch, including one that timed out but was stored.
 */
final class Pipeline {
    /** The place of a batch in its producer's sequence. */
    private record Place(long producerId, short epoch, int sequence) {
        static Place of(RecordBatch batch) {
            return new Place(batch.producerId(), batch.producerEpoch(), batch.baseSequence());
        }

        static Place after(RecordBatch batch) {
            int next = DefaultRecordBatch.incrementSequence(batch.lastSequence(), 1);
            return new Place(batch.producerId(), batch.producerEpoch(), next);
        }
    }

    private record Failure(Errors error, Place next) {}

    private final SequencedMap<PartitionId, Failure> failures = new LinkedHashMap<>();

    /** Throws the error of the batch just ahead of this one, if that failed. A retry is always let through. */
    synchronized void requireNoFailureAhead(PartitionId partition, RecordBatch batch) {
        Failure failure = failures.get(partition);
        if (failure != null && failure.next().equals(Place.of(batch))) {
            throw failure.error().exception("The batch before this one has failed. Retry both, in order.");
        }
    }

    synchronized void ended(PartitionId partition, RecordBatch batch, Errors result) {
        failures.remove(partition);
        if (result.exception() instanceof RetriableException) {
            failures.put(partition, new Failure(result, Place.after(batch)));
        }
        if (failures.size() > CoreLimits.MAX_PARTITIONS) { // A client can name partitions that do not exist.
            failures.pollFirstEntry();
        }
    }
}
