import java.util.Collection;
import java.util.LinkedList;
import java.util.List;
import java.util.Queue;

/**
 * The items that one peer has not acknowledged yet, in order.
 *
 * <p>Items are numbered from 1, and acknowledgements are <i>cumulative</i>, as in TCP: "7" means that the peer has
 * items 1 to 7. Every batch starts at the first unacknowledged item. So a lost batch needs no special handling, and a
 * late or duplicated acknowledgement changes nothing. The peer may receive an item twice and must tolerate that.
 */
final class Outbox<T> {
    /** @param lastSequenceNumber the number that acknowledges this batch and everything before it */
    record Batch<T>(List<T> items, long lastSequenceNumber) {}

    private final int maxBatchSize;

    /** A linked list gives its memory back once a large backlog has been delivered. */
    private final Queue<T> unacknowledged;

    private long acknowledgedCount;

    Outbox(Collection<T> initialItems, int maxBatchSize) {
        this.unacknowledged = new LinkedList<>(initialItems);
        this.maxBatchSize = maxBatchSize;
    }

    void add(T item) {
        unacknowledged.add(item);
    }

    boolean isEmpty() {
        return unacknowledged.isEmpty();
    }

    boolean fitsInOneBatch() {
        return unacknowledged.size() <= maxBatchSize;
    }

    /** Returns the oldest items. They stay in the outbox until they are acknowledged. */
    Batch<T> nextBatch() {
        var items = unacknowledged.stream().limit(maxBatchSize).toList();
        return new Batch<>(items, acknowledgedCount + items.size());
    }

    void acknowledge(long sequenceNumber) {
        while (acknowledgedCount < sequenceNumber) {
            unacknowledged.remove();
            acknowledgedCount++;
        }
    }
}
