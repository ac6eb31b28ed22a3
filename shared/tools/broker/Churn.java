package tools.broker;

import broker.check.ClusterException;
import broker.check.LocalCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The clients of the {@link Soak}. Producers, groups and topics come and go, while two producers and one group stay.
 * That group must read each acknowledged record at its offset, and no record at two offsets.
 */
final class Churn implements AutoCloseable {
    private static final String LEDGER = "ledger";

    /** It has two replicas, so most faults leave it without a majority, and its batches time out. */
    private static final String FRAGILE = "fragile";

    private static final String SCRATCH = "scratch";
    private static final String PAYLOAD = "x".repeat(1000);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int KEPT_GROUPS = 10;
    private static final int RECORDS_PER_TOPIC = 20;

    /** Full disks stop two of the three brokers, so a client must wait for as long as a restart may take. */
    private static final String PATIENCE_MS = String.valueOf(LocalCluster.PATIENCE.toMillis());

    private record Position(int partition, long offset) {}

    private record Commit(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @FunctionalInterface
    private interface Step {
        void run() throws ExecutionException, InterruptedException;
    }

    private final String servers;
    private final Admin admin;
    private final KafkaProducer<String, String> steadyProducer;
    private final KafkaConsumer<String, String> auditor;
    private final Map<String, Position> acknowledged = new ConcurrentHashMap<>();
    private final Map<String, Position> read = new HashMap<>();
    private final Queue<Commit> commits = new ArrayDeque<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicInteger keys = new AtomicInteger();
    private final AtomicInteger producers = new AtomicInteger();
    private final AtomicInteger groups = new AtomicInteger();
    private final AtomicInteger topics = new AtomicInteger();
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private Optional<Trickle> trickle = Optional.empty();
    private volatile boolean isStopping;

    Churn(String servers) {
        this.servers = servers;
        admin = KafkaClients.admin(servers);
        steadyProducer = producer();
        auditor = consumer("auditor");
    }

    void begin() throws InterruptedException {
        var ledger = new NewTopic(LEDGER, 3, (short) 3).configs(Map.of("retention.bytes", "1000000"));
        change(() -> admin.createTopics(List.of(ledger)).all(), TopicExistsException.class);
        var fragile = new NewTopic(FRAGILE, 1, (short) 2).configs(Map.of("retention.bytes", "250000"));
        change(() -> admin.createTopics(List.of(fragile)).all(), TopicExistsException.class);
        auditor.subscribe(List.of(LEDGER, FRAGILE));
        trickle = Optional.of(new Trickle(servers, FRAGILE));
        repeat(Duration.ofMillis(200), trickle.get()::sendOne);
        repeat(Duration.ofMillis(250), () -> sendToLedger(steadyProducer));
        repeat(POLL, this::audit);
        repeat(Duration.ofSeconds(1), this::useProducer);
        repeat(Duration.ofSeconds(2), this::useGroup);
        repeat(Duration.ofSeconds(5), this::useTopic);
    }

    private void useProducer() {
        try (var producer = producer()) {
            sendToLedger(producer);
        }
    }

    private void sendToLedger(KafkaProducer<String, String> producer) {
        for (int i = 0; i < 3; i++) {
            String key = String.valueOf(keys.incrementAndGet());
            producer.send(new ProducerRecord<>(LEDGER, key, PAYLOAD), (stored, error) -> {
                if (error == null) {
                    acknowledged.put(key, new Position(stored.partition(), stored.offset()));
                } else {
                    failure.compareAndSet(null, error);
                }
            });
        }
    }

    private void audit() {
        for (ConsumerRecord<String, String> record : auditor.poll(POLL)) {
            var position = new Position(record.partition(), record.offset());
            Position first = read.computeIfAbsent(record.key(), _ -> position);
            require(first.equals(position), "record " + record.key() + " is at " + first + " and at " + position);
        }
        auditor.commitSync();
    }

    /** Every other group commits nothing, like a console consumer. The rest are checked and deleted later. */
    private void useGroup() throws ExecutionException, InterruptedException {
        int number = groups.incrementAndGet();
        String group = "group-" + number;
        try (var consumer = consumer(group)) {
            consumer.subscribe(List.of(LEDGER));
            require(!consumer.poll(LocalCluster.PATIENCE).isEmpty(), group + " has read nothing");
            if (number % 2 == 0) {
                var offsets = Map.of(new TopicPartition(LEDGER, 0), new OffsetAndMetadata(number));
                consumer.commitSync(offsets);
                commits.add(new Commit(group, offsets));
            }
        }
        if (commits.size() > KEPT_GROUPS) {
            Commit old = commits.remove();
            var found = admin.listConsumerGroupOffsets(old.group())
                    .partitionsToOffsetAndMetadata()
                    .get();
            require(found.equals(old.offsets()), old + " has become " + found);
            change(() -> admin.deleteConsumerGroups(List.of(old.group())).all(), GroupIdNotFoundException.class);
        }
    }

    /** Each topic has the name of the one before, and must hold only its own records. */
    private void useTopic() throws ExecutionException, InterruptedException {
        int number = topics.incrementAndGet();
        change(
                () -> admin.createTopics(List.of(new NewTopic(SCRATCH, 1, (short) 3)))
                        .all(),
                TopicExistsException.class);
        change(
                () -> admin.createPartitions(Map.of(SCRATCH, NewPartitions.increaseTo(2)))
                        .all(),
                InvalidPartitionsException.class);
        var partition = new TopicPartition(SCRATCH, number % 2);
        List<String> sent = IntStream.range(0, RECORDS_PER_TOPIC)
                .mapToObj(i -> number + "/" + i)
                .toList();
        var found = new ArrayList<String>();
        try (var producer = producer();
                var consumer = consumer("scratch-reader")) {
            for (String key : sent) {
                producer.send(new ProducerRecord<>(SCRATCH, partition.partition(), key, PAYLOAD))
                        .get();
            }
            consumer.assign(List.of(partition));
            consumer.poll(LocalCluster.PATIENCE).forEach(record -> found.add(record.key()));
        }
        require(found.equals(sent), "topic " + number + " holds " + found);
        change(() -> admin.deleteTopics(List.of(SCRATCH)).all(), UnknownTopicOrPartitionException.class);
    }

    /** @param alreadyDone what a retry reports if the change had succeeded */
    private static void change(Supplier<Future<Void>> request, Class<? extends ApiException> alreadyDone)
            throws InterruptedException {
        Instant end = Instant.now().plus(LocalCluster.PATIENCE);
        while (true) {
            try {
                request.get().get();
                return;
            } catch (ExecutionException e) {
                if (alreadyDone.isInstance(e.getCause())) {
                    return;
                }
                boolean isTemporary =
                        e.getCause() instanceof TimeoutException || e.getCause() instanceof KafkaStorageException;
                require(isTemporary && Instant.now().isBefore(end), "the admin client reported " + e.getCause());
                Thread.sleep(POLL);
            }
        }
    }

    private void repeat(Duration pause, Step step) {
        threads.add(Thread.ofPlatform().daemon().start(() -> {
            try {
                while (!isStopping) {
                    step.run();
                    Thread.sleep(pause);
                }
            } catch (ExecutionException | InterruptedException | RuntimeException e) {
                failure.compareAndSet(null, e);
            }
        }));
    }

    void requireNoFailure() {
        require(failure.get() == null, "a client failed: " + failure.get());
    }

    /** Stops the clients, reads the ledger to its end, and looks for every acknowledged record. */
    void finish() throws IOException, InterruptedException {
        isStopping = true;
        for (Thread thread : threads) {
            thread.join();
        }
        steadyProducer.flush();
        requireNoFailure();
        List<String> trickled = trickle.orElseThrow().finish();
        auditor.endOffsets(auditor.assignment()).forEach((partition, end) -> {
            while (auditor.position(partition) < end) {
                audit();
            }
        });
        trickled.forEach(key -> require(read.containsKey(key), "record " + key + " is lost"));
        acknowledged.forEach((key, position) ->
                require(position.equals(read.get(key)), "record " + key + " is lost from " + position));
    }

    private KafkaProducer<String, String> producer() {
        producers.incrementAndGet();
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "max.block.ms", PATIENCE_MS, "delivery.timeout.ms", PATIENCE_MS),
                new StringSerializer(),
                new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(String group) {
        var settings = new Properties();
        settings.setProperty("bootstrap.servers", servers);
        settings.setProperty("group.id", group);
        settings.setProperty("default.api.timeout.ms", PATIENCE_MS);
        settings.setProperty("auto.offset.reset", "earliest");
        settings.setProperty("enable.auto.commit", "false");
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static void require(boolean condition, String finding) {
        if (!condition) {
            throw new ClusterException(finding);
        }
    }

    @Override
    public String toString() {
        return acknowledged.size() + " records, " + producers + " producers, " + groups + " groups, " + topics
                + " topics";
    }

    @Override
    public void close() {
        trickle.ifPresent(Trickle::close);
        isStopping = true;
        steadyProducer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
    }
}
