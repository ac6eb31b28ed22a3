import java.time.Duration;
import node.Condition;
import node.Node;

/**
 * Decides how long a node waits between two messages to the same peer.
 *
 * <p>A fixed interval suits only one load. At 1000 transactions per second, 100 ms collects a large batch, but at 10
 * per second nearly every transaction gets a message of its own. So after each message a node waits until it has served
 * enough transactions to be worth another one, within a lower and an upper bound. Kafka's producer does the same with
 * {@code batch.size} and {@code linger.ms}.
 *
 * <p>The lower bound and the batch size are multiplied by the number of peers. On average a node then sends at most one
 * request per {@link #MIN_INTERVAL}, however large the cluster is.
 */
final class AdaptiveBatching {
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);
    private static final long TRANSACTIONS_PER_BATCH = 40;

    private final Node node;
    private final Condition transactionServed;
    private long transactionCount;

    AdaptiveBatching(Node node) {
        this.node = node;
        this.transactionServed = new Condition(node);
    }

    /** Counts a transaction from one of this node's own clients. */
    void countTransaction() {
        transactionCount++;
        transactionServed.signalAll();
    }

    /**
     * Awaits the time for the first message after an idle period. It does not wait for a full batch, but without any
     * delay, all nodes that receive a write would forward it to all others at the same moment.
     */
    void awaitFirstBatch() {
        node.sleep(minWait());
    }

    /** Awaits the time for the next message. Call this when the previous one has been acknowledged. */
    void awaitNextBatch() {
        long countWhenFull =
                transactionCount + TRANSACTIONS_PER_BATCH * node.peers().size();
        node.sleep(minWait());
        transactionServed.await(() -> transactionCount >= countWhenFull, MAX_WAIT.minus(minWait()));
    }

    private Duration minWait() {
        return MIN_INTERVAL.multipliedBy(node.peers().size());
    }
}
