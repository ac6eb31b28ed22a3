package tools.broker;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** The benchmark's clients for any cluster that speaks Kafka's protocol, so both systems get the same requests. */
final class KafkaClients implements LogService {
    private final String bootstrapServers;
    private final Runnable stopBrokers;
    private final Admin admin;
    private final List<KafkaProducer<String, String>> producers = new ArrayList<>();

    KafkaClients(String bootstrapServers, Runnable stopBrokers) {
        this.bootstrapServers = bootstrapServers;
        this.stopBrokers = stopBrokers;
        this.admin = admin(bootstrapServers);
    }

    static Admin admin(String bootstrapServers) {
        return Admin.create(
                Map.of("bootstrap.servers", bootstrapServers, "default.api.timeout.ms", (int) PATIENCE.toMillis()));
    }

    /** The producer never sends by itself, so {@code flush} puts exactly one batch into one request. */
    @Override
    public Producer producer(int partition) {
        var settings = new Properties();
        settings.setProperty("bootstrap.servers", bootstrapServers);
        settings.setProperty("acks", "all");
        settings.setProperty("enable.idempotence", "true");
        settings.setProperty("linger.ms", "10000");
        settings.setProperty("delivery.timeout.ms", String.valueOf(PATIENCE.toMillis()));
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producers.add(producer);
        producer.partitionsFor(TOPIC);
        return values -> {
            var results = new ArrayList<Future<RecordMetadata>>();
            for (String value : values) {
                results.add(producer.send(new ProducerRecord<>(TOPIC, partition, null, value)));
            }
            producer.flush();
            for (Future<RecordMetadata> result : results) {
                await(result);
            }
        };
    }

    @Override
    public long storedRecords() throws IOException, InterruptedException {
        long records = 0;
        for (int partition = 0; partition < PARTITIONS; partition++) {
            var key = new TopicPartition(TOPIC, partition);
            records += await(admin.listOffsets(Map.of(key, OffsetSpec.latest())).partitionResult(key))
                    .offset();
        }
        return records;
    }

    private static <T> T await(Future<T> result) throws IOException, InterruptedException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IOException("Kafka's client reported " + e.getCause(), e);
        }
    }

    @Override
    public void close() {
        producers.forEach(producer -> producer.close(Duration.ZERO));
        admin.close(Duration.ZERO);
        stopBrokers.run();
    }
}
