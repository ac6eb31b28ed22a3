package tools.broker;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Three running brokers with one empty topic, as the throughput benchmark sees them. Closing the service stops the
 * brokers.
 */
public interface LogService extends AutoCloseable {
    int BROKERS = 3;
    int PARTITIONS = 3;
    int HEAP_MEGABYTES = 512;
    long RETENTION_BYTES = 1L << 30;
    String TOPIC = "benchmark";

    /** How long a broker may take to start, and how long a producer retries a batch. */
    Duration PATIENCE = Duration.ofMinutes(2);

    /** An idempotent producer with its own connection to the leader of one partition. One thread uses it. */
    interface Producer {
        /** Sends the values as one batch, and returns when the batch is acknowledged. */
        void append(List<String> values) throws IOException, InterruptedException;
    }

    /** Returns a new producer, which lasts until the service is closed. */
    Producer producer(int partition) throws IOException, InterruptedException;

    /** Returns the number of records that consumers can read from the topic. */
    long storedRecords() throws IOException, InterruptedException;

    @Override
    void close() throws IOException;
}
