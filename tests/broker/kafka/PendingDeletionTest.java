package broker.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.BrokerStatus;
import broker.api.LiveMembers;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The replies while the topic "pending" is marked for deletion. {@code KafkaFailoverTest} has real brokers and clients. */
class PendingDeletionTest {
    private final List<String> created = new ArrayList<>();
    private final List<Duration> waits = new ArrayList<>();
    private final BrokerCore core = scriptedCore();

    @Test
    void metadataCreatesTheOtherTopicsOfARequestUntilTheClusterTimesOut() {
        var request = new MetadataRequest.Builder(List.of("pending", "new", "timeout", "skipped"), true);
        var reply = new MetadataHandler(core, null).describe(request.build((short) 8));

        assertEquals(List.of("new"), created);
        for (String name : List.of("pending", "timeout", "skipped")) {
            assertEquals(
                    Errors.LEADER_NOT_AVAILABLE.code(),
                    reply.topics().find(name).errorCode());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void creatingItFailsAsAlreadyExistingAndTheOtherTopicsSucceed(boolean isDryRun) {
        var request = new CreateTopicsRequestData().setValidateOnly(isDryRun);
        for (String name : List.of("pending", "new")) {
            request.topics()
                    .add(new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) -1));
        }
        var results = new TopicsHandler(core).create(request).topics();

        assertEquals(Errors.TOPIC_ALREADY_EXISTS.code(), results.find("pending").errorCode());
        assertEquals(Errors.NONE.code(), results.find("new").errorCode());
    }

    @Test
    void aRepeatedNameIsRefusedAndExistenceIsCheckedBeforeSettings() {
        var request = new CreateTopicsRequestData();
        for (String name : List.of("twice", "new", "twice", "pending")) {
            int partitions = name.equals("pending") ? 0 : 1;
            request.topics()
                    .add(new CreatableTopic()
                            .setName(name)
                            .setNumPartitions(partitions)
                            .setReplicationFactor((short) -1));
        }
        var results = new TopicsHandler(core).create(request).topics();

        assertEquals(3, results.size());
        assertEquals(Errors.INVALID_REQUEST.code(), results.find("twice").errorCode());
        assertEquals(Errors.TOPIC_ALREADY_EXISTS.code(), results.find("pending").errorCode());
        assertEquals(List.of("new"), created);
    }

    @ParameterizedTest
    @CsvSource({"-1, 0, 0", "0, 0, 0", "1000, 0, 1000", "400000, 200000, 400000", "2147483647, 400000, 600000"})
    void aDeletionWaitsAccordingToItsTimeout(int timeoutMillis, long leastMillis, long mostMillis) {
        var request = new DeleteTopicsRequestData()
                .setTopicNames(List.of("pending", "other"))
                .setTimeoutMs(timeoutMillis);
        var results = new TopicsHandler(core).delete(request).responses();

        assertEquals(Errors.REQUEST_TIMED_OUT.code(), results.find("pending").errorCode());
        assertEquals(Errors.NONE.code(), results.find("other").errorCode());
        long waitMillis = Math.max(0, waits.getFirst().toMillis());
        assertTrue(waitMillis >= leastMillis && waitMillis <= mostMillis, waits::toString);
    }

    private BrokerCore scriptedCore() {
        var self = new LiveMembers.Member("n0", "raft of n0", Optional.empty(), 0);
        InvocationHandler script = (_, method, arguments) -> switch (method.getName()) {
            case "status" -> new BrokerStatus(self, true, Optional.empty(), List.of(), Set.of(), List.of());
            case "topic" -> Optional.empty();
            case "currentSettings" -> throw new BrokerException(Kind.NOT_FOUND, "as scripted");
            case "deleteTopic" -> null;
            case "awaitDeletion" -> {
                waits.add((Duration) arguments[1]);
                failAsScripted((String) arguments[0]);
                yield null;
            }
            case "createTopic" -> {
                failAsScripted((String) arguments[0]);
                created.add((String) arguments[0]);
                yield true;
            }
            default -> throw new UnsupportedOperationException(method.getName());
        };
        return (BrokerCore)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {BrokerCore.class}, script);
    }

    private static void failAsScripted(String topic) throws BrokerException {
        if (topic.equals("pending")) {
            throw new BrokerException(Kind.DELETION_PENDING, "as scripted");
        }
        if (topic.equals("timeout")) {
            throw new BrokerException(Kind.UNAVAILABLE, "as scripted");
        }
    }
}
