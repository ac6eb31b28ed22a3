package broker;

import static broker.KafkaFixture.await;
import static broker.KafkaFixture.newName;
import static broker.KafkaWire.batch;
import static broker.KafkaWire.fetchRequest;
import static broker.KafkaWire.produceRequest;
import static broker.KafkaWire.withChecksum;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.RealTime;

/** The error codes of single requests. Apache Kafka passes the same tests. */
@RealTime
class KafkaContractErrorsTest {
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
    void aProducersSequenceNumbersAndEpochsAreChecked() throws Exception {
        String topic = kafka.newTopic(1);
        try (var leader = KafkaWire.to(leaderOf(topic))) {
            for (int sequence = 0; sequence < 6; sequence++) {
                assertEquals("offset " + sequence, leader.produce(topic, batch(0, sequence, 1)));
            }
            assertEquals("offset 1", leader.produce(topic, batch(0, 1, 1)), "a retry");
            assertEquals("OUT_OF_ORDER_SEQUENCE_NUMBER", leader.produce(topic, batch(0, 0, 1)), "too old");
            assertEquals("OUT_OF_ORDER_SEQUENCE_NUMBER", leader.produce(topic, batch(0, 7, 1)), "a gap");
            assertEquals("OUT_OF_ORDER_SEQUENCE_NUMBER", leader.produce(topic, batch(1, 6, 1)));
            assertEquals("offset 6", leader.produce(topic, batch(1, 0, 1)));
            assertEquals("INVALID_PRODUCER_EPOCH", leader.produce(topic, batch(0, 6, 1)));
            var reply = (ProduceResponse) leader.call(produceRequest(topic, batch(1, 1, 1)), 8);
            assertEquals(
                    0,
                    reply.data()
                            .responses()
                            .iterator()
                            .next()
                            .partitionResponses()
                            .getFirst()
                            .logStartOffset());
        }
    }

    @Test
    void badBatchesAreRefusedAndLeaveNothing() throws Exception {
        String topic = kafka.newTopic(1);
        try (var leader = KafkaWire.to(leaderOf(topic))) {
            MemoryRecords miscounted = batch(0, 0, 1);
            miscounted.buffer().putInt(DefaultRecordBatch.RECORDS_COUNT_OFFSET, 2);
            assertEquals("CORRUPT_MESSAGE", leader.produce(topic, miscounted));
            assertEquals("INVALID_RECORD", leader.produce(topic, withChecksum(miscounted)));
            assertEquals("INVALID_RECORD", leader.produce(topic, MemoryRecords.EMPTY));
            assertEquals("MESSAGE_TOO_LARGE", leader.produce(topic, batch(0, 0, 1 << 20)));
            assertEquals("MESSAGE_TOO_LARGE", leader.produce(topic, batch(0, 0, 10 << 20)));
            assertEquals("UNKNOWN_TOPIC_OR_PARTITION", leader.produce(newName(), batch(0, 0, 1)));
            assertEquals(
                    Errors.INVALID_REQUIRED_ACKS,
                    leader.errorOf(produceRequest(topic, batch(0, 0, 1)).setAcks((short) 2), 8));
            assertEquals("offset 0", leader.produce(topic, batch(0, 0, 1)));
        }
    }

    @Test
    void acksZeroGetsNoReplyAndWakesAFetchWithTheSameBatch() throws Exception {
        String topic = kafka.newTopic(1);
        try (var producer = KafkaWire.to(leaderOf(topic));
                var consumer = KafkaWire.to(leaderOf(topic))) {
            consumer.send(fetchRequest(topic, 0).setMinBytes(1).setMaxWaitMs(30_000), 11);
            MemoryRecords sent = batch(0, 0, 1);
            producer.send(produceRequest(topic, sent).setAcks((short) 0), 8);
            assertEquals("offset 1", producer.produce(topic, batch(0, 1, 1)));
            assertEquals(
                    sent.batchIterator().next().checksum(),
                    consumer.receiveBatch().checksum());
            assertEquals(Errors.OFFSET_OUT_OF_RANGE, consumer.errorOf(fetchRequest(topic, 3), 11));
            assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION, consumer.errorOf(fetchRequest(newName(), 0), 11));
        }
    }

    @Test
    void theWrongBrokerSendsTheClientElsewhere() throws Exception {
        String topic = kafka.newTopic(1);
        try (var follower = KafkaWire.to(otherThan(leaderOf(topic)))) {
            await(
                    "the follower to know the topic",
                    () -> !follower.produce(topic, batch(0, 0, 1)).startsWith("UNKNOWN"));
            assertEquals("NOT_LEADER_OR_FOLLOWER", follower.produce(topic, batch(0, 0, 1)));
            assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, follower.errorOf(fetchRequest(topic, 0), 10));
            follower.send(produceRequest(topic, batch(0, 0, 1)).setAcks((short) 0), 8);
            follower.assertDisconnected();
        }
        try (var other = KafkaWire.to(otherThan(coordinatorOf(topic)))) {
            assertEquals(Errors.NOT_COORDINATOR, other.errorOf(joinRequest(topic, "range"), 5));
        }
    }

    @Test
    void aNewerVersionSaslAndMalformedFramesAreRefused() throws Exception {
        try (var wire = anyBroker()) {
            assertEquals(Errors.UNSUPPORTED_VERSION, wire.errorOf(new ApiVersionsRequestData(), 99));
            assertEquals(
                    Errors.ILLEGAL_SASL_STATE, wire.errorOf(new SaslHandshakeRequestData().setMechanism("PLAIN"), 1));
            wire.sendFrame(3, new byte[3]);
            wire.assertDisconnected();
        }
        for (int length : List.of(-1, Integer.MAX_VALUE)) {
            try (var wire = anyBroker()) {
                wire.sendFrame(length, new byte[0]);
                wire.assertDisconnected();
            }
        }
    }

    @Test
    void onlyMembersOfTheCurrentGenerationCanCommit() throws Exception {
        String name = kafka.newTopic(1); // of both the topic and the group
        try (var first = KafkaWire.to(coordinatorOf(name));
                var second = KafkaWire.to(coordinatorOf(name))) {
            assertEquals(Errors.INVALID_GROUP_ID, first.errorOf(joinRequest("", "range"), 5));
            assertEquals(
                    Errors.INVALID_SESSION_TIMEOUT,
                    first.errorOf(joinRequest(name, "range").setSessionTimeoutMs(1), 5));
            var invitation = (JoinGroupResponse) first.call(joinRequest(name, "range"), 5);
            assertEquals(Errors.MEMBER_ID_REQUIRED, invitation.error());
            String id = invitation.data().memberId();
            JoinGroupRequestData rejoin = joinRequest(name, "range").setMemberId(id);
            var sync = new SyncGroupRequestData().setGroupId(name).setMemberId(id);
            assertEquals(Errors.NONE, first.errorOf(rejoin, 5));
            assertEquals(Errors.REBALANCE_IN_PROGRESS, commit(first, name, id, 1));
            assertEquals(Errors.NONE, first.errorOf(sync.setGenerationId(1), 3));
            assertEquals(Errors.UNKNOWN_MEMBER_ID, commit(first, name, "", -1));
            assertEquals(Errors.INCONSISTENT_GROUP_PROTOCOL, second.errorOf(joinRequest(name, "other"), 3));

            second.send(joinRequest(name, "range"), 3);
            var heartbeat =
                    new HeartbeatRequestData().setGroupId(name).setMemberId(id).setGenerationId(1);
            await("a rebalance", () -> first.errorOf(heartbeat, 3) == Errors.REBALANCE_IN_PROGRESS);
            assertEquals(Errors.NONE, commit(first, name, id, 1));
            assertEquals(Errors.NONE, first.errorOf(rejoin, 5));
            assertEquals(2, ((JoinGroupResponse) second.receive()).data().generationId());
            assertEquals(Errors.NONE, first.errorOf(sync.setGenerationId(2), 3));
            assertEquals(Errors.ILLEGAL_GENERATION, commit(first, name, id, 1));
            assertEquals(Errors.ILLEGAL_GENERATION, first.errorOf(heartbeat, 3));
            assertEquals(Errors.NONE, commit(first, name, id, 2));

            assertEquals(
                    Errors.NONE,
                    first.errorOf(new LeaveGroupRequestData().setGroupId(name).setMemberId(id), 2));
            assertEquals(Errors.UNKNOWN_MEMBER_ID, commit(first, name, id, 2));
        }
    }

    private static Errors commit(KafkaWire wire, String name, String memberId, int generation) throws IOException {
        var topic =
                new OffsetCommitRequestTopic().setName(name).setPartitions(List.of(new OffsetCommitRequestPartition()));
        var request = new OffsetCommitRequestData()
                .setGroupId(name)
                .setMemberId(memberId)
                .setGenerationIdOrMemberEpoch(generation)
                .setTopics(List.of(topic));
        return wire.errorOf(request, 7);
    }

    static JoinGroupRequestData joinRequest(String group, String assignor) {
        var request = new JoinGroupRequestData()
                .setGroupId(group)
                .setProtocolType("test")
                .setSessionTimeoutMs(120_000)
                .setRebalanceTimeoutMs(120_000);
        request.protocols().add(new JoinGroupRequestProtocol().setName(assignor));
        return request;
    }

    private static KafkaWire anyBroker() throws IOException {
        return new KafkaWire(kafka.servers.split(",")[0]);
    }

    /** Waits for the preferred leader, because the leadership would otherwise move during the test. */
    private static Node leaderOf(String topic) throws Exception {
        Node preferred = kafka.producer().partitionsFor(topic).getFirst().replicas()[0];
        try (var wire = KafkaWire.to(preferred)) {
            await("the preferred leader", () -> wire.errorOf(fetchRequest(topic, 0), 10) == Errors.NONE);
        }
        return preferred;
    }

    private static Node coordinatorOf(String group) throws Exception {
        kafka.admin.listConsumerGroupOffsets(group).all().get(); // waits until there is one
        try (var wire = anyBroker()) {
            return ((FindCoordinatorResponse) wire.call(new FindCoordinatorRequestData().setKey(group), 2)).node();
        }
    }

    private static Node otherThan(Node broker) throws Exception {
        return kafka.admin.describeCluster().nodes().get().stream()
                .filter(node -> node.id() != broker.id())
                .findAny()
                .orElseThrow();
    }
}
