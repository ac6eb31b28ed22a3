package broker;

import static broker.KafkaFixture.assertFails;
import static broker.KafkaFixture.await;
import static broker.KafkaFixture.awaitSharing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import broker.check.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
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
            kafka.admin
                    .createTopics(List.of(new NewTopic("single", 3, (short) 1)))
                    .all()
                    .get();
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

            one.commitSync(committed);
            other.commitSync(committed);
            assertEquals(generation, awaitSharing(one, other, 0), "the group has not rebalanced");
            assertEquals(committed, other.committed(committed.keySet()));
            for (int partition = 0; partition < 3; partition++) {
                assertEquals(values, kafka.values(written, partition));
            }

            var survivors = cluster.brokers().stream()
                    .filter(broker -> !broker.isKilled())
                    .toList();
            try (var wire =
                    new KafkaWire("127.0.0.1:" + survivors.getFirst().ports().kafka())) {
                await(
                        "the dead broker to leave the list",
                        () -> metadata(wire).brokers().size() == 2);
                assertNamesOnlyLiveBrokers(metadata(wire));

                survivors.getLast().kill();
                await(
                        "the loss of the quorum",
                        () -> !survivors.getFirst().client().isHealthy());
                assertThrows(IOException.class, () -> metadata(wire));
            }
        }
    }

    @Test
    @FullRun
    void aDeletionThatWaitsForADeadBrokerHarmsNoOtherTopic() throws Exception {
        try (var cluster = LocalCluster.start(KafkaFixture.PROGRAM, folder, 3);
                var kafka = new KafkaFixture(cluster.bootstrapServers())) {
            var single = List.of(new NewTopic("single", 3, (short) 1)); // one partition on each broker
            kafka.admin.createTopics(single).all().get();
            int controller = kafka.admin.describeCluster().controller().get().id();
            var dead = cluster.broker((controller + 1) % 3);
            dead.kill();

            var delete = new DeleteTopicsRequestData()
                    .setTopicNames(List.of("single"))
                    .setTimeoutMs(100);
            try (var wire = new KafkaWire(
                    "127.0.0.1:" + cluster.broker(controller).ports().kafka())) {
                assertEquals(Errors.REQUEST_TIMED_OUT, wire.errorOf(delete, 5));
                assertEquals(Errors.REQUEST_TIMED_OUT, wire.errorOf(delete, 5), "a second deletion waits too");
            }
            var refusal = assertThrows(
                    ExecutionException.class, kafka.admin.createTopics(single).all()::get);
            assertInstanceOf(TopicExistsException.class, refusal.getCause());
            assertContains(refusal.getMessage(), "is marked for deletion", dead.id());

            var producer = kafka.producer("max.block.ms=10000");
            assertFails(Errors.REQUEST_TIMED_OUT, producer.send(new ProducerRecord<>("single", "lost")));
            for (String other : List.of("a", "z")) {
                assertEquals(
                        0,
                        producer.send(new ProducerRecord<>(other, "tea")).get().offset());
            }
            producer.close(); // Its next request for metadata would create the topic again, once the name is free.

            try (var wire = new KafkaWire(
                    "127.0.0.1:" + cluster.broker(controller).ports().kafka())) {
                wire.send(delete.setTimeoutMs((int) KafkaFixture.PATIENCE.toMillis()), 5);
                cluster.restart(dead);
                assertEquals(Set.of(Errors.NONE), wire.receive().errorCounts().keySet());
            }
            kafka.admin.createTopics(single).all().get();
        }
    }

    private static MetadataResponseData metadata(KafkaWire wire) throws IOException {
        return ((MetadataResponse) wire.call(new MetadataRequestData().setTopics(null), 8)).data();
    }

    private static void assertNamesOnlyLiveBrokers(MetadataResponseData metadata) {
        Set<Integer> live =
                metadata.brokers().stream().map(MetadataResponseBroker::nodeId).collect(Collectors.toSet());
        for (MetadataResponseTopic topic : metadata.topics()) {
            for (MetadataResponsePartition partition : topic.partitions()) {
                assertTrue(partition.leaderId() == -1 || live.contains(partition.leaderId()), partition::toString);
                assertTrue(live.containsAll(partition.isrNodes()), partition::toString);
            }
        }
        assertEquals(
                1,
                metadata.topics().find("single").partitions().stream()
                        .filter(partition -> partition.leaderId() == -1)
                        .count());
    }
}
