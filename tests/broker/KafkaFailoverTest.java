package broker;

import static broker.KafkaFixture.awaitSharing;
import static org.junit.jupiter.api.Assertions.assertEquals;

import brokercheck.LocalCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.RealTime;

/** Kafka clients carry on when a broker is killed. */
@RealTime
class KafkaFailoverTest {
    @TempDir
    Path folder;

    @Test
    void aGroupAndAProducerOutliveTheCoordinator() throws Exception {
        try (var cluster = LocalCluster.start(KafkaFixture.PROGRAM, folder, 3);
                var kafka = new KafkaFixture(cluster.bootstrapServers())) {
            String written = kafka.newTopic(3); // each broker leads one partition
            String shared = kafka.newTopic(2);
            var one = kafka.consumer("group.id=g");
            var other = kafka.consumer("group.id=g");
            one.subscribe(List.of(shared));
            other.subscribe(List.of(shared));
            int generation = awaitSharing(one, other, 0);
            var committed = Map.of(new TopicPartition(written, 0), new OffsetAndMetadata(7));
            one.commitSync(committed);

            var coordinator = cluster.broker(
                    kafka.admin.describeCluster().controller().get().id());
            List<String> values =
                    IntStream.range(0, 1000).mapToObj(i -> i + "x".repeat(1000)).toList();
            try (var producer = kafka.producer()) {
                var sends = new ArrayList<Future<RecordMetadata>>();
                for (String value : values) {
                    for (int partition = 0; partition < 3; partition++) {
                        sends.add(producer.send(new ProducerRecord<>(written, partition, null, value)));
                    }
                }
                sends.get(100).get();
                coordinator.kill();
            }

            awaitSharing(one, other, generation);
            assertEquals(committed, other.committed(committed.keySet()));
            for (int partition = 0; partition < 3; partition++) {
                assertEquals(values, kafka.values(written, partition));
            }
        }
    }
}
