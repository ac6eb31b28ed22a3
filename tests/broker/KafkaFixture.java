package broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bench.process.Children;
import broker.check.BrokerProgram;
import broker.check.LocalCluster;
import broker.raft.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import testing.Jvm;

/** Real Kafka clients for one cluster. Each has its default settings, except those given as {@code name=value}. */
final class KafkaFixture implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(2);
    static final Duration POLL = Duration.ofMillis(100);
    static final BrokerProgram PROGRAM = BrokerProgram.of(Jvm.command(Broker.class));

    final String servers;
    final Admin admin;
    private final List<Runnable> cleanUps = new ArrayList<>();

    KafkaFixture(String servers) {
        this.servers = servers;
        admin = Admin.create(settings());
        cleanUps.add(() -> admin.close(Duration.ZERO));
    }

    /** Starts three of our brokers, unless the variable KAFKA_CONTRACT_SERVERS names another cluster to test. */
    static KafkaFixture forContract(Path folder) {
        String other = System.getenv("KAFKA_CONTRACT_SERVERS");
        if (other != null) {
            return new KafkaFixture(other);
        }
        var cluster = LocalCluster.start(PROGRAM, folder, 3);
        var fixture = new KafkaFixture(cluster.bootstrapServers());
        fixture.cleanUps.addFirst(cluster::close);
        return fixture;
    }

    static String newName() {
        return "test-" + UUID.randomUUID();
    }

    /** Creates a topic with a replica on every broker, and waits until its leaders serve it. */
    String newTopic(int partitions) throws Exception {
        String topic = newName();
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) servers.split(",").length)))
                .all()
                .get();
        consumer("allow.auto.create.topics=false")
                .endOffsets(IntStream.range(0, partitions)
                        .mapToObj(i -> new TopicPartition(topic, i))
                        .toList());
        return topic;
    }

    KafkaProducer<String, String> producer(String... settings) {
        var producer = new KafkaProducer<>(settings(settings), new StringSerializer(), new StringSerializer());
        cleanUps.add(() -> producer.close(Duration.ZERO));
        return producer;
    }

    KafkaConsumer<String, String> consumer(String... settings) {
        var consumer = new KafkaConsumer<>(settings(settings), new StringDeserializer(), new StringDeserializer());
        cleanUps.add(() -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
        return consumer;
    }

    List<ConsumerRecord<String, String>> readAll(TopicPartition partition) throws Exception {
        var consumer = consumer();
        consumer.assign(List.of(partition));
        consumer.seek(partition, 0);
        return take(consumer, consumer.endOffsets(List.of(partition)).get(partition));
    }

    static List<ConsumerRecord<String, String>> take(KafkaConsumer<String, String> consumer, long count)
            throws Exception {
        var records = new ArrayList<ConsumerRecord<String, String>>();
        await(count + " records", () -> {
            consumer.poll(POLL).forEach(records::add);
            return records.size() >= count;
        });
        return records;
    }

    /** Polls until the consumers are in one generation after {@code generation}, with two partitions between them. */
    static int awaitSharing(KafkaConsumer<String, String> one, KafkaConsumer<String, String> other, int generation)
            throws Exception {
        await("a rebalance", () -> {
            one.poll(POLL);
            other.poll(POLL);
            int current = one.groupMetadata().generationId();
            return current > generation
                    && current == other.groupMetadata().generationId()
                    && one.assignment().size() == 1
                    && other.assignment().size() == 1;
        });
        assertNotEquals(one.assignment(), other.assignment());
        return one.groupMetadata().generationId();
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        Deadline deadline = Deadline.after(PATIENCE);
        while (!condition.call()) {
            assertFalse(deadline.hasPassed(), "gave up waiting for " + what);
            deadline.pause();
        }
    }

    static void assertFails(Errors expected, Future<?> result) {
        Throwable cause = assertThrows(ExecutionException.class, result::get).getCause();
        assertEquals(expected, Errors.forException(cause), cause::toString);
    }

    /** Runs kcat, which must be installed, and returns the lines that it prints. */
    List<String> kcat(String input, String arguments) throws Exception {
        var command = new ProcessBuilder(("kcat -q -b " + servers + " " + arguments).split(" "));
        Process kcat = Children.start(command);
        try {
            try (var stdin = kcat.outputWriter()) {
                stdin.write(input);
            }
            List<String> lines = kcat.inputReader().readAllLines();
            assertEquals(0, kcat.waitFor(), kcat.errorReader().readAllAsString());
            return lines;
        } finally {
            Children.kill(List.of(kcat));
        }
    }

    private Properties settings(String... pairs) {
        var settings = new Properties();
        settings.setProperty("bootstrap.servers", servers);
        for (String pair : pairs) {
            String[] parts = pair.split("=", 2);
            settings.setProperty(parts[0], parts[1]);
        }
        return settings;
    }

    List<String> values(String topic, int partition) throws Exception {
        return readAll(new TopicPartition(topic, partition)).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    long committedOffset(String group, TopicPartition partition) {
        return consumer("group.id=" + group)
                .committed(Set.of(partition))
                .get(partition)
                .offset();
    }

    @Override
    public void close() {
        cleanUps.reversed().forEach(Runnable::run);
    }
}
