package broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import broker.api.BrokerConfig;
import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.BrokerStatus;
import broker.api.FatalException;
import broker.api.LiveMembers;
import broker.api.LogRecord;
import broker.api.PartitionId;
import broker.api.ProducerSequence;
import broker.check.Ports;
import broker.core.RaftBroker;
import broker.raft.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** Broker cores in this JVM, with real Raft ports and disks, but without HTTP and with a perfect failure detector. */
final class CoreCluster implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(90);

    @FunctionalInterface
    interface Request<T> {
        T sendTo(BrokerCore broker) throws BrokerException;
    }

    final BlockingQueue<FatalException> fatalErrors = new LinkedBlockingQueue<>();
    final Map<String, Long> freeDiskBytes = new ConcurrentHashMap<>();
    private final Path root;
    private final Map<String, BrokerCore> running = new ConcurrentHashMap<>();
    private final Map<String, Integer> ports = new ConcurrentHashMap<>();
    private volatile Optional<List<LiveMembers.Member>> frozenMembers = Optional.empty();

    CoreCluster(Path root) {
        this.root = root;
    }

    /** Starts the brokers and waits until they are ready. Only n0 founds a cluster, if its directory is empty. */
    void start(String... nodeIds) throws FatalException {
        for (String nodeId : nodeIds) {
            launch(nodeId, config(nodeId));
        }
        for (String nodeId : nodeIds) {
            await(nodeId + " is ready", () -> broker(nodeId).status().ready());
        }
    }

    void launch(String name, BrokerConfig config) throws FatalException {
        running.put(name, RaftBroker.start(config, this::liveMembers, fatalErrors::add));
    }

    BrokerConfig config(String nodeId) {
        return config(nodeId, port(nodeId), directory(nodeId));
    }

    BrokerConfig config(String nodeId, int port, Path directory) {
        boolean isFounder = nodeId.equals("n0");
        return new BrokerConfig(
                nodeId,
                "127.0.0.1",
                port,
                directory,
                isFounder,
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                () -> freeDiskBytes.getOrDefault(nodeId, Long.MAX_VALUE));
    }

    void setPort(String nodeId, int port) {
        ports.put(nodeId, port);
    }

    int port(String nodeId) {
        return ports.computeIfAbsent(nodeId, _ -> freePort());
    }

    static int freePort() {
        return Ports.free(List.of()).http();
    }

    Path directory(String nodeId) {
        return root.resolve(nodeId);
    }

    /** From now on, stopped brokers still count as alive, so no replica moves. */
    void freezeFailureDetector() {
        freezeFailureDetector(liveMembers());
    }

    void freezeFailureDetector(List<LiveMembers.Member> alive) {
        frozenMembers = Optional.of(alive);
    }

    void thawFailureDetector() {
        frozenMembers = Optional.empty();
    }

    private List<LiveMembers.Member> liveMembers() {
        return frozenMembers.orElseGet(() ->
                running.values().stream().map(broker -> broker.status().self()).toList());
    }

    void stop(String nodeId) {
        running.remove(nodeId).close();
    }

    BrokerCore broker(String nodeId) {
        return running.get(nodeId);
    }

    /** Sends an idempotent request to one broker after the other, until one serves it or refuses it for good. */
    <T> T retry(Request<T> request) throws BrokerException {
        Deadline deadline = Deadline.after(PATIENCE);
        while (true) {
            for (BrokerCore broker : running.values()) {
                try {
                    return request.sendTo(broker);
                } catch (BrokerException e) {
                    boolean isTemporary = switch (e.kind()) {
                        case NOT_LEADER, UNAVAILABLE, OUTCOME_UNKNOWN, DELETION_PENDING -> true;
                        default -> false;
                    };
                    if (!isTemporary || deadline.hasPassed()) {
                        throw e;
                    }
                }
            }
            deadline.pause();
        }
    }

    long append(PartitionId partition, String producer, long sequence, String value) throws BrokerException {
        var id = Optional.of(new ProducerSequence(producer, sequence));
        return retry(broker -> broker.append(partition, List.of(new LogRecord(null, value)), id));
    }

    List<String> valuesFrom(PartitionId partition, long offset) throws BrokerException {
        var values = new ArrayList<String>();
        while (true) {
            long next = offset + values.size();
            List<LogRecord> records = retry(broker -> broker.read(partition, next, 1000, Duration.ZERO))
                    .records();
            if (records.isEmpty()) {
                return values;
            }
            records.forEach(record -> values.add(UTF_8.decode(record.value()).toString()));
        }
    }

    Optional<BrokerStatus.Partition> statusOf(PartitionId partition, String nodeId) {
        return broker(nodeId).status().partitions().stream()
                .filter(status -> status.id().equals(partition))
                .findAny();
    }

    /** Waits until {@code observer} knows a running leader. */
    String leaderOf(PartitionId partition, String observer) {
        var leader = new AtomicReference<String>();
        await(partition + " has a leader", () -> {
            statusOf(partition, observer)
                    .flatMap(BrokerStatus.Partition::leader)
                    .filter(running::containsKey)
                    .ifPresent(leader::set);
            return leader.get() != null;
        });
        return leader.get();
    }

    /** Waits until a broker reports that it cannot go on, and returns its message. */
    String awaitFatalError() throws InterruptedException {
        FatalException error = fatalErrors.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertNotNull(error, "no broker has stopped");
        return error.getMessage();
    }

    void await(String description, BooleanSupplier condition) {
        Deadline deadline = Deadline.after(PATIENCE);
        boolean isTrue = condition.getAsBoolean();
        while (!isTrue && !deadline.hasPassed() && fatalErrors.isEmpty()) {
            deadline.pause();
            isTrue = condition.getAsBoolean();
        }
        assertTrue(
                isTrue,
                () -> "Gave up waiting until " + description + ": " + fatalErrors + " "
                        + running.values().stream().map(BrokerCore::status).toList());
    }

    void awaitEndOffset(PartitionId partition, String nodeId, long endOffset) {
        await(
                nodeId + " has " + endOffset + " records",
                () -> statusOf(partition, nodeId)
                        .flatMap(BrokerStatus.Partition::local)
                        .filter(replica -> replica.endOffset() == endOffset)
                        .isPresent());
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
        assertEquals(List.of(), List.copyOf(fatalErrors));
    }
}
