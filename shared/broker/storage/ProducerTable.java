package broker.storage;

import broker.api.Batch;
import broker.api.CoreLimits;
import broker.api.ProducerSequence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The latest appends of each HTTP producer to one partition, by which it recognizes a retry. The table is part of the
 * replicated state: every replica builds the same one, so it survives leader changes and restarts.
 */
public final class ProducerTable {
    /** Stands in for an offset when a sequence number is too old to look up, or was used for other records. */
    public static final long CONFLICT = -1;

    /** Stands in for an offset when there is no room for a new producer. */
    public static final long FULL = -3;

    /** One append that happened. The checksum tells a retry from a reused sequence number. */
    public record Receipt(long sequence, int checksum, long offset) {}

    /** A producer's latest appends, oldest first. */
    public record Producer(String id, List<Receipt> receipts, long lastAppendMillis)
            implements RecentProducers.Entry<String, Producer> {
        @Override
        public Producer withLastAppend(long millis) {
            return new Producer(id, receipts, millis);
        }
    }

    private final RecentProducers<String, Producer> producers;

    public ProducerTable(List<Producer> checkpointed) {
        producers = new RecentProducers<>(checkpointed, false);
    }

    /** Sets the time for the following appends, and forgets the producers that have expired by then. */
    public void advanceTo(long millis) {
        producers.advanceTo(millis);
    }

    /** Returns the original offset for a retry, {@link #CONFLICT}, {@link #FULL}, or nothing for a new append. */
    public OptionalLong lookUp(ProducerSequence sequence, Batch batch) throws IOException {
        List<Receipt> receipts = receiptsOf(sequence.producerId());
        if (receipts.isEmpty() && !producers.hasRoom()) {
            return OptionalLong.of(FULL);
        }
        if (receipts.isEmpty() || sequence.sequence() > receipts.getLast().sequence()) {
            return OptionalLong.empty();
        }
        for (Receipt receipt : receipts) {
            if (receipt.sequence() == sequence.sequence() && receipt.checksum() == Encoding.contentChecksum(batch)) {
                return OptionalLong.of(receipt.offset());
            }
        }
        return OptionalLong.of(CONFLICT);
    }

    public void remember(ProducerSequence sequence, Batch batch, long offset) throws IOException {
        var receipts = new ArrayList<>(receiptsOf(sequence.producerId()));
        receipts.add(new Receipt(sequence.sequence(), Encoding.contentChecksum(batch), offset));
        if (receipts.size() > CoreLimits.REMEMBERED_APPENDS) {
            receipts.removeFirst();
        }
        producers.put(new Producer(sequence.producerId(), List.copyOf(receipts), producers.nowMillis()));
    }

    private List<Receipt> receiptsOf(String producerId) {
        Producer producer = producers.get(producerId);
        return producer == null ? List.of() : producer.receipts();
    }

    long latestMillis() {
        return producers.latestMillis();
    }

    public List<Producer> producers() {
        return producers.toList();
    }
}
