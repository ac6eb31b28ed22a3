package broker.check;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** What the workload needs from a client. Every method blocks, is thread-safe, and can throw {@link RequestException}. */
public interface LogClient {
    /** The workload's clients wait for 5 s. */
    Duration TIMEOUT = Duration.ofMillis(4500);

    String GROUP = "check";

    /** Each topic has only this partition. */
    int PARTITION = 0;

    /** Returns the record's offset. Creates the topic if necessary. */
    long append(String topic, String value);

    /** Returns the records from {@code offset} on, and none if the topic does not exist. */
    List<Api.StoredRecord> read(String topic, long offset);

    /** Commits an offset for each topic, and moves none backwards. */
    void commit(Map<String, Long> offsets);

    Map<String, Long> committed(List<String> topics);

    /** Asks the broker at which this client began how many brokers there are. Returns nothing without a reply. */
    default OptionalInt advertisedBrokers() {
        return OptionalInt.empty();
    }

    /** Stops whatever the client does in the background. */
    default void close() {}
}
