package broker.check;

import bench.checker.Anomaly;
import broker.check.Api.Append;
import broker.check.Api.NewRecord;
import broker.check.Api.StoredRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The nemesis's own client, with its own topics. A scenario needs an append at an exact step, and then silence on that
 * partition, and the workload's random clients give it neither. Every record that is acknowledged to the canary must
 * stay at its offset.
 */
final class Canary {
    static final String LOST_WRITE = "lost-write";

    /** A cluster holds only 64 partitions. A run that asks for more topics gets the old ones again. */
    private static final int MAX_TOPICS = 24;

    private static final int PARTITION = 0;
    private static final int NOT_FOUND = 404;
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private record Acknowledgement(String broker, String topic, long offset, String value) {}

    private final LocalCluster cluster;
    private final Replies replies;
    private final FaultLog log;
    private final List<Acknowledgement> acknowledgements = new CopyOnWriteArrayList<>();
    private final AtomicInteger values = new AtomicInteger();
    private volatile int topicNumber;
    private volatile Anomaly lostWrites; // null while there are none

    Canary(LocalCluster cluster, Replies replies, FaultLog log) {
        this.cluster = cluster;
        this.replies = replies;
        this.log = log;
    }

    /** The next append creates the topic. */
    void switchToNewTopic() {
        topicNumber = (topicNumber + 1) % MAX_TOPICS;
    }

    String topic() {
        return "canary-" + topicNumber;
    }

    /**
     * Appends new values until {@code broker} acknowledges one, and returns that value.
     *
     * @throws ClusterException if the broker acknowledges none
     */
    String append(BrokerProcess broker) {
        return cluster.retry(broker.id() + " acknowledges an append to " + topic(), () -> send(broker));
    }

    /** Appends once, at a moment when the broker has the right to refuse. */
    void tryAppend(BrokerProcess broker) {
        try {
            send(broker);
        } catch (RequestException e) {
            replies.failed(e);
            log.note("not acknowledged: " + e.getMessage());
        }
    }

    /** Runs {@link #tryAppend} in the background. The thread ends with the request's timeout at the latest. */
    Thread startAppend(BrokerProcess broker) {
        return Thread.startVirtualThread(() -> tryAppend(broker));
    }

    private String send(BrokerProcess broker) {
        var topic = topic();
        var value = "<record " + values.incrementAndGet() + ">";
        var append = new Append(List.of(NewRecord.to(PARTITION, value)), null, null);
        long offset = broker.client()
                .withTimeout(TIMEOUT)
                .append(topic, append)
                .getFirst()
                .offset();
        var acknowledgement = new Acknowledgement(broker.id(), topic, offset, value);
        acknowledgements.add(acknowledgement);
        log.note(describe(acknowledgement));
        return value;
    }

    /** Returns the running broker that leads the current topic, as far as {@code observer} knows. */
    BrokerProcess leader(BrokerProcess observer) {
        return cluster.poll(
                observer.id() + " knows the leader of " + topic(),
                () -> observer.client().status().partitionsOf(topic()).stream()
                        .findFirst()
                        .map(Api.Partition::leader)
                        .flatMap(cluster::broker)
                        .filter(leader -> !leader.isKilled()));
    }

    /**
     * Reads all the canary's topics through {@code broker}, and looks for every acknowledged record.
     *
     * @throws ClusterException if a topic stays unavailable
     */
    void verify(BrokerProcess broker) {
        var expected = List.copyOf(acknowledgements);
        var losses = new ArrayList<String>();
        for (var topic :
                expected.stream().map(Acknowledgement::topic).distinct().toList()) {
            var records = cluster.retry(broker.id() + " can read topic " + topic, () -> read(broker, topic));
            expected.stream()
                    .filter(acknowledgement -> acknowledgement.topic().equals(topic))
                    .forEach(acknowledgement -> loss(acknowledgement, records).ifPresent(losses::add));
        }
        losses.forEach(log::note);
        if (lostWrites == null && !losses.isEmpty()) {
            lostWrites = Anomaly.fails(
                    LOST_WRITE, losses.size(), "in " + log.scenarios().getLast() + ": " + losses.getFirst());
        }
    }

    private static Optional<String> loss(Acknowledgement acknowledgement, List<StoredRecord> records) {
        var found = records.stream()
                .filter(stored -> stored.offset() == acknowledgement.offset())
                .map(StoredRecord::value)
                .findFirst()
                .orElse("nothing");
        return found.equals(acknowledgement.value())
                ? Optional.empty()
                : Optional.of(describe(acknowledgement) + ", but a later read found " + found + " there");
    }

    private static List<StoredRecord> read(BrokerProcess broker, String topic) {
        var records = new ArrayList<StoredRecord>();
        try {
            Api.Page page;
            do {
                page = broker.client().read(topic, PARTITION, records.size(), Api.MAX_RECORDS);
                records.addAll(page.records());
            } while (!page.records().isEmpty() && records.size() < page.endOffset());
        } catch (RequestException e) {
            if (e.status() != NOT_FOUND) {
                throw e;
            }
        }
        return records;
    }

    private static String describe(Acknowledgement acknowledgement) {
        return acknowledgement.broker() + " acknowledged " + acknowledgement.value() + " at offset "
                + acknowledgement.offset() + " of " + acknowledgement.topic();
    }

    /** Returns what the first {@link #verify} that missed a record has found. */
    Optional<Anomaly> lostWrites() {
        return Optional.ofNullable(lostWrites);
    }
}
