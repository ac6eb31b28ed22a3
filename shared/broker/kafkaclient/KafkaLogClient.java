//JAVA 25+
//DEPS org.slf4j:slf4j-nop:2.0.20
//DEPS org.apache.kafka:kafka-clients:4.4.0
//SOURCES ../check/Api.java
//SOURCES ../check/LogClient.java
//SOURCES ../check/RequestException.java
//MAIN broker.kafkaclient.KafkaLogClient

package broker.kafkaclient;

import broker.check.Api;
import broker.check.LogClient;
import broker.check.RequestException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Kafka's Java client, for {@code check 7 --client kafka}. The producer has its default settings, so it keeps retrying
 * after the workload has given up. If the broker failed to recognize a retry, the checker would see a duplicate.
 */
public final class KafkaLogClient implements LogClient {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int UNEXPECTED_STATUS = 500;

    private final String servers;
    private final KafkaProducer<String, String> producer;
    private final Map<String, SharedConsumer> readers = new ConcurrentHashMap<>();
    private final SharedConsumer committer;

    /** Kafka lets a commit move backwards, but stage 5 does not. So we always commit the highest offset so far. */
    private final Map<String, Long> highestCommits = new ConcurrentHashMap<>();

    public KafkaLogClient(String servers) {
        this.servers = servers;
        producer = withOwnClassLoader(() -> new KafkaProducer<>(
                Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer()));
        committer = new SharedConsumer(Map.of("group.id", GROUP, "enable.auto.commit", "false"));
    }

    /** Tells the judge where to load this class and its libraries from. */
    public static void main(String[] arguments) {
        System.out.println(System.getProperty("java.class.path"));
    }

    @Override
    public long append(String topic, String value) {
        var record = new ProducerRecord<String, String>(topic, PARTITION, null, value);
        return attempt(() -> producer.send(record).get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
                .offset();
    }

    @Override
    public List<Api.StoredRecord> read(String topic, long offset) {
        // A consumer fetches ahead, and the next read would have to wait for that long poll.
        var settings =
                Map.of("fetch.max.wait.ms", "0", "allow.auto.create.topics", "false", "auto.offset.reset", "none");
        SharedConsumer reader = readers.computeIfAbsent(topic, _ -> new SharedConsumer(settings));
        return reader.use(consumer -> readToEnd(consumer, partitionOf(topic), offset));
    }

    private static List<Api.StoredRecord> readToEnd(
            KafkaConsumer<String, String> consumer, TopicPartition partition, long offset) {
        if (consumer.assignment().isEmpty()) {
            if (consumer.partitionsFor(partition.topic(), TIMEOUT).isEmpty()) {
                return List.of();
            }
            consumer.assign(List.of(partition));
        }
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        consumer.seek(partition, offset);
        long end = consumer.endOffsets(List.of(partition), TIMEOUT).get(partition);
        var records = new ArrayList<Api.StoredRecord>();
        while (consumer.position(partition, TIMEOUT) < end) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw noReply("could not read " + partition + " in time");
            }
            for (ConsumerRecord<String, String> record : consumer.poll(POLL_INTERVAL)) {
                records.add(new Api.StoredRecord(record.offset(), record.key(), record.value()));
            }
        }
        return records;
    }

    @Override
    public void commit(Map<String, Long> offsets) {
        committer.use(consumer -> {
            var commits = new HashMap<TopicPartition, OffsetAndMetadata>();
            offsets.forEach((topic, offset) -> {
                long highest = highestCommits.merge(topic, offset, Math::max);
                commits.put(partitionOf(topic), new OffsetAndMetadata(highest));
            });
            consumer.commitSync(commits, TIMEOUT);
            return commits;
        });
    }

    @Override
    public Map<String, Long> committed(List<String> topics) {
        Set<TopicPartition> partitions =
                topics.stream().map(KafkaLogClient::partitionOf).collect(Collectors.toSet());
        var offsets = new TreeMap<String, Long>();
        committer.use(consumer -> consumer.committed(partitions, TIMEOUT)).forEach((partition, committed) -> {
            if (committed != null) {
                offsets.put(partition.topic(), committed.offset());
            }
        });
        return offsets;
    }

    @Override
    public OptionalInt advertisedBrokers() {
        Admin admin = withOwnClassLoader(() -> Admin.create(Map.of("bootstrap.servers", servers)));
        try {
            return OptionalInt.of(
                    attempt(() -> admin.describeCluster().nodes().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
                            .size());
        } catch (RequestException noReply) {
            return OptionalInt.empty();
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        committer.close();
        readers.values().forEach(SharedConsumer::close);
    }

    private static TopicPartition partitionOf(String topic) {
        return new TopicPartition(topic, PARTITION);
    }

    /** No failure is definite, because the library may have sent the request more than once. */
    private static <T> T attempt(Callable<T> request) {
        try {
            return request.call();
        } catch (RequestException e) {
            throw e;
        } catch (Exception e) {
            Throwable cause = e instanceof ExecutionException ? e.getCause() : e;
            if (cause instanceof RetriableException || cause instanceof TimeoutException) {
                throw noReply(cause.toString());
            }
            throw new RequestException("Kafka's client reported " + cause, UNEXPECTED_STATUS, true);
        }
    }

    private static RequestException noReply(String message) {
        return new RequestException(message, RequestException.NO_REPLY, true);
    }

    /** The library finds its plug-ins through the thread's class loader. */
    private static <T> T withOwnClassLoader(Supplier<T> constructor) {
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        thread.setContextClassLoader(KafkaLogClient.class.getClassLoader());
        try {
            return constructor.get();
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    /** A consumer is not thread-safe, so the workload's clients take turns. */
    private final class SharedConsumer {
        private final Lock turn = new ReentrantLock(true);
        private final KafkaConsumer<String, String> consumer;

        SharedConsumer(Map<String, String> settings) {
            var all = new Properties();
            all.setProperty("bootstrap.servers", servers);
            all.putAll(settings);
            consumer = withOwnClassLoader(
                    () -> new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer()));
        }

        <T> T use(Function<KafkaConsumer<String, String>, T> request) {
            return attempt(() -> {
                boolean isOurTurn = turn.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                if (!isOurTurn) {
                    throw noReply("the consumer is still waiting for an earlier reply");
                }
                try {
                    return request.apply(consumer);
                } finally {
                    turn.unlock();
                }
            });
        }

        void close() {
            turn.lock();
            try {
                consumer.close(CloseOptions.timeout(Duration.ZERO));
            } finally {
                turn.unlock();
            }
        }
    }
}
