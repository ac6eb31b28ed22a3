package broker.check;

import broker.check.Api.Append;
import broker.check.Api.NewRecord;
import broker.check.Api.Position;
import java.util.List;

/** An idempotent producer: it repeats each append, with the same sequence number, until some broker acknowledges it. */
final class Producer {
    private final LocalCluster cluster;
    private final String id;
    private int brokerIndex;
    private long sequence;
    private long riskyRetries;

    /** @param number makes the producer's id, and chooses the broker that it tries first */
    Producer(LocalCluster cluster, int number) {
        this.cluster = cluster;
        this.id = "p" + number;
        this.brokerIndex = number;
    }

    /** @throws ClusterException if no broker acknowledges the records in time, or one refuses them for good */
    List<Position> append(String topic, List<NewRecord> records) {
        var append = new Append(records, id, sequence);
        sequence++;
        return cluster.retry(id + "'s append is acknowledged", () -> attempt(topic, append));
    }

    /** Every attempt goes to the next broker, so a retry never goes where the original went. */
    private List<Position> attempt(String topic, Append append) {
        brokerIndex = (brokerIndex + 1) % cluster.brokers().size();
        try {
            return cluster.broker(brokerIndex).client().append(topic, append);
        } catch (RequestException e) {
            if (e.mayHaveHappened()) {
                riskyRetries++;
            }
            throw e;
        }
    }

    /** Returns how often it repeated an append that may already have happened. */
    long riskyRetries() {
        return riskyRetries;
    }
}
