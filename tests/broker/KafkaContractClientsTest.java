package broker;

import static broker.KafkaFixture.POLL;
import static broker.KafkaFixture.assertFails;
import static broker.KafkaFixture.await;
import static broker.KafkaFixture.awaitSharing;
import static broker.KafkaFixture.newName;
import static broker.KafkaFixture.take;
import static broker.KafkaWire.fetchRequest;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testing.RealTime;

/** What the Java client and kcat can do with three brokers. Apache Kafka passes the same tests. */
@RealTime
class KafkaContractClientsTest {
    private static KafkaFixture kafka;

    @BeforeAll
    static void start(@TempDir Path folder) {
        kafka = KafkaFixture.forContract(folder);
    }

    @AfterAll
    static void stop() {
        kafka.close();
    }

    @Test
    void bothClientsListBrokersAndTopics() throws Exception {
        String topic = kafka.newTopic(2);
        assertEquals(3, kafka.admin.describeCluster().nodes().get().size());
        await("the topic", () -> kafka.admin.listTopics().names().get().contains(topic));
        List<String> listing = kafka.kcat("", "-L -t " + topic);
        assertTrue(
                listing.containsAll(List.of(" 3 brokers:", "  topic \"" + topic + "\" with 2 partitions:")),
                listing::toString);
    }

    @Test
    void aDefaultProducerCreatesItsTopicAndKeepsTheOrderOfManyBatches() throws Exception {
        String topic = newName();
        List<String> values =
                IntStream.range(0, 2000).mapToObj(i -> i + "x".repeat(600)).toList();
        try (var producer = kafka.producer()) {
            producer.send(new ProducerRecord<>(topic, values.getFirst())).get();
            values.stream().skip(1).forEach(value -> producer.send(new ProducerRecord<>(topic, value)));
        }
        assertEquals(values, kafka.values(topic, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4", "zstd"})
    void eachClientReadsWhatTheOtherHasCompressed(String codec) throws Exception {
        String topic = kafka.newTopic(1);
        String value = "tea".repeat(100);
        kafka.kcat("k:" + value + "\n", "-P -K: -H from=kcat -X enable.idempotence=true -z " + codec + " -t " + topic);
        var producer = kafka.producer("compression.type=" + codec);
        long now = System.currentTimeMillis();
        var record = new ProducerRecord<String, String>(topic, 0, now, null, null);
        record.headers().add("from", "java".getBytes(UTF_8));
        producer.send(record).get();

        var first = kafka.readAll(new TopicPartition(topic, 0)).getFirst();
        assertEquals(List.of("k", value), List.of(first.key(), first.value()));
        assertArrayEquals(
                "kcat".getBytes(UTF_8), first.headers().lastHeader("from").value());
        assertEquals(
                List.of("1,-1,-1,from=java," + now),
                kafka.kcat("", "-C -o 1 -c 1 -X check.crcs=true -f %o,%K,%S,%h,%T -t " + topic));
        try (var leader = KafkaWire.to(producer.partitionsFor(topic).getFirst().leader())) {
            leader.send(fetchRequest(topic, 0), 11);
            assertEquals(codec, leader.receiveBatch().compressionType().name);
        }
    }

    @Test
    void aConsumerFindsOffsetsByTime() throws Exception {
        var partition = new TopicPartition(kafka.newTopic(1), 0);
        long now = System.currentTimeMillis();
        try (var producer = kafka.producer()) {
            for (long age : List.of(30L, 10L, 20L)) {
                producer.send(new ProducerRecord<>(partition.topic(), 0, now - age, null, "v"));
            }
        }
        var consumer = kafka.consumer();
        assertEquals(
                1,
                consumer.offsetsForTimes(Map.of(partition, now - 20))
                        .get(partition)
                        .offset());
        assertNull(consumer.offsetsForTimes(Map.of(partition, now)).get(partition));
        assertEquals(Map.of(partition, 0L), consumer.beginningOffsets(List.of(partition)));
        assertEquals(Map.of(partition, 3L), consumer.endOffsets(List.of(partition)));
    }

    @ParameterizedTest
    @ValueSource(classes = {RangeAssignor.class, CooperativeStickyAssignor.class})
    void aGroupSharesPartitionsAndTakesOverFromAMemberThatLeaves(Class<?> assignor) throws Exception {
        String topic = kafka.newTopic(2);
        String[] settings = {
            "group.id=" + newName(),
            "auto.offset.reset=earliest",
            "heartbeat.interval.ms=300",
            "partition.assignment.strategy=" + assignor.getName()
        };
        var one = kafka.consumer(settings);
        var other = kafka.consumer(settings);
        one.subscribe(List.of(topic));
        other.subscribe(List.of(topic));
        awaitSharing(one, other, 0);

        int partition = other.assignment().iterator().next().partition();
        var producer = kafka.producer();
        producer.send(new ProducerRecord<>(topic, partition, null, "before")).get();
        assertEquals("before", take(other, 1).getFirst().value());
        other.close();
        producer.send(new ProducerRecord<>(topic, partition, null, "after")).get();
        assertEquals("after", take(one, 1).getFirst().value());
    }

    @Test
    void kcatResumesAtTheGroupsOffsetWhichCanBeRewound() throws Exception {
        var partition = new TopicPartition(kafka.newTopic(1), 0);
        String group = newName();
        String consume = "-e -X auto.offset.reset=earliest -G " + group + " " + partition.topic();
        kafka.kcat("a\nb\n", "-P -t " + partition.topic());
        assertEquals(List.of("a", "b"), kafka.kcat("", consume));
        assertEquals(2, kafka.committedOffset(group, partition));

        var rewound = Map.of(partition, new OffsetAndMetadata(1, "again"));
        kafka.admin.alterConsumerGroupOffsets(group, rewound).all().get();
        assertEquals(
                rewound,
                kafka.admin
                        .listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get());
        assertEquals(List.of("b"), kafka.kcat("", consume));
    }

    @Test
    void theSizeIsUnlimitedUnlessASettingShowsALimit() throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, kafka.newTopic(1));
        awaitRetentionBytes(topic, "-1", ConfigEntry.ConfigSource.DEFAULT_CONFIG);
        for (String value : List.of("1000000", "-1")) {
            var entry = new ConfigEntry("retention.bytes", value);
            var set = new AlterConfigOp(entry, AlterConfigOp.OpType.SET);
            kafka.admin
                    .incrementalAlterConfigs(Map.of(topic, List.of(set)))
                    .all()
                    .get();
            awaitRetentionBytes(topic, value, ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);

            var reset = new AlterConfigOp(entry, AlterConfigOp.OpType.DELETE);
            kafka.admin
                    .incrementalAlterConfigs(Map.of(topic, List.of(reset)))
                    .all()
                    .get();
            awaitRetentionBytes(topic, "-1", ConfigEntry.ConfigSource.DEFAULT_CONFIG);
        }
    }

    private static void awaitRetentionBytes(ConfigResource topic, String value, ConfigEntry.ConfigSource source)
            throws Exception {
        await("retention.bytes=" + value + " from " + source, () -> {
            Config settings =
                    kafka.admin.describeConfigs(List.of(topic)).all().get().get(topic);
            ConfigEntry entry = settings.get("retention.bytes");
            return entry.value().equals(value) && entry.source() == source;
        });
    }

    @Test
    void anAdministratorRemovesAStaticMember() throws Exception {
        String topic = kafka.newTopic(1);
        var consumer = kafka.consumer("group.id=" + topic, "group.instance.id=static");
        consumer.subscribe(List.of(topic));
        await(
                "an assignment",
                () -> consumer.poll(POLL).isEmpty() && !consumer.assignment().isEmpty());
        consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0))); // It keeps the group.
        consumer.close();

        var options = new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove("static")));
        kafka.admin.removeMembersFromConsumerGroup(topic, options).all().get();

        var groups = kafka.admin.describeConsumerGroups(List.of(topic)).all().get();
        assertTrue(groups.get(topic).members().isEmpty());
    }

    @Test
    void anAdministratorChangesAndDeletesATopic() throws Exception {
        Admin admin = kafka.admin;
        String topic = kafka.newTopic(1);
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        var day = new AlterConfigOp(new ConfigEntry("retention.ms", "86400000"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(day))).all().get();
        await("the new retention", () -> {
            Config settings =
                    admin.describeConfigs(List.of(resource)).all().get().get(resource);
            return settings.get("retention.ms").value().equals("86400000");
        });

        var two = Map.of(topic, NewPartitions.increaseTo(2));
        admin.createPartitions(two).all().get();
        assertFails(Errors.INVALID_PARTITIONS, admin.createPartitions(two).all());
        var producer = kafka.producer();
        producer.send(new ProducerRecord<>(topic, 1, null, "old")).get();
        var options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        TopicDescription description = admin.describeTopics(List.of(topic), options)
                .allTopicNames()
                .get()
                .get(topic);
        assertEquals(8, description.authorizedOperations().size());

        admin.deleteTopics(List.of(topic)).all().get();
        assertFails(
                Errors.UNKNOWN_TOPIC_OR_PARTITION,
                admin.deleteTopics(List.of(topic)).all());
        admin.createTopics(List.of(new NewTopic(topic, 2, (short) 3))).all().get();
        await("an empty topic", () -> kafka.values(topic, 1).isEmpty());
        assertEquals(
                0,
                producer.send(new ProducerRecord<>(topic, 1, null, "new")).get().offset());
    }

    @Test
    void anAdministratorMeasuresAndDeletesRecords() throws Exception {
        Admin admin = kafka.admin;
        var partition = new TopicPartition(kafka.newTopic(1), 0);
        var producer = kafka.producer();
        long now = System.currentTimeMillis();
        for (long age : List.of(30L, 10L, 20L)) {
            producer.send(new ProducerRecord<>(partition.topic(), 0, now - age, null, "age " + age))
                    .get();
        }
        int leader =
                producer.partitionsFor(partition.topic()).getFirst().leader().id();
        var directories = admin.describeLogDirs(List.of(leader))
                .descriptions()
                .get(leader)
                .get();
        assertTrue(directories
                        .values()
                        .iterator()
                        .next()
                        .replicaInfos()
                        .get(partition)
                        .size()
                > 0);
        var newest = admin.listOffsets(Map.of(partition, OffsetSpec.maxTimestamp()));
        assertEquals(1, newest.partitionResult(partition).get().offset());

        assertFails(
                Errors.OFFSET_OUT_OF_RANGE,
                admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(4)))
                        .all());
        admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        assertEquals(List.of("age 20"), kafka.kcat("", "-C -e -t " + partition.topic()));
    }

    @Test
    void anAdministratorSeesAGroupAndDeletesItOnceItIsEmpty() throws Exception {
        Admin admin = kafka.admin;
        var partition = new TopicPartition(kafka.newTopic(1), 0);
        String group = newName();
        var consumer = kafka.consumer("group.id=" + group, "client.id=till");
        consumer.subscribe(List.of(partition.topic()));
        await(
                "an assignment",
                () -> consumer.poll(KafkaFixture.POLL).isEmpty()
                        && !consumer.assignment().isEmpty());
        consumer.commitSync(Map.of(partition, new OffsetAndMetadata(0)));

        assertTrue(admin.listGroups().all().get().stream()
                .anyMatch(listed -> listed.groupId().equals(group)));
        ConsumerGroupDescription description =
                admin.describeConsumerGroups(List.of(group)).all().get().get(group);
        MemberDescription member = description.members().iterator().next();
        assertEquals(GroupState.STABLE, description.groupState());
        assertEquals("till", member.clientId());
        assertEquals(Set.of(partition), member.assignment().topicPartitions());
        assertFails(
                Errors.NON_EMPTY_GROUP,
                admin.deleteConsumerGroups(List.of(group)).all());
        assertFails(
                Errors.GROUP_SUBSCRIBED_TO_TOPIC,
                admin.deleteConsumerGroupOffsets(group, Set.of(partition)).all());

        consumer.close();
        admin.deleteConsumerGroupOffsets(group, Set.of(partition)).all().get();
        assertEquals(
                Map.of(),
                admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get());
        admin.deleteConsumerGroups(List.of(group)).all().get();
        assertFails(
                Errors.GROUP_ID_NOT_FOUND,
                admin.deleteConsumerGroups(List.of(group)).all());
        assertFails(
                Errors.GROUP_ID_NOT_FOUND,
                admin.describeConsumerGroups(List.of(group)).all());
    }

    @Test
    void badTopicsAreRefused() throws Exception {
        String existing = kafka.newTopic(1);
        assertRefused(Errors.TOPIC_ALREADY_EXISTS, new NewTopic(existing, 1, (short) 3));
        assertRefused(Errors.TOPIC_ALREADY_EXISTS, new NewTopic(existing, 0, (short) 4));
        assertRefused(Errors.INVALID_TOPIC_EXCEPTION, new NewTopic("a/b", 1, (short) 3));
        assertRefused(Errors.INVALID_PARTITIONS, new NewTopic(newName(), 0, (short) 3));
        assertRefused(Errors.INVALID_REPLICATION_FACTOR, new NewTopic(newName(), 1, (short) 4));
        assertRefused(
                Errors.INVALID_CONFIG,
                new NewTopic(newName(), 1, (short) 3).configs(Map.of("retention.bytes", "many")));

        var dryRun = new NewTopic(newName(), 1, (short) 3);
        kafka.admin
                .createTopics(List.of(dryRun), new CreateTopicsOptions().validateOnly(true))
                .all()
                .get();
        assertFails(
                Errors.UNKNOWN_TOPIC_OR_PARTITION,
                kafka.admin.describeTopics(List.of(dryRun.name())).allTopicNames());
    }

    private static void assertRefused(Errors expected, NewTopic topic) {
        assertFails(expected, kafka.admin.createTopics(List.of(topic)).all());
    }
}
