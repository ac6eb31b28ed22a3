package broker.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.KafkaBatch;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No reply may make a producer take a new epoch while one of its batches is waiting for a retry. */
class PipelineTest {
    private final Queue<Kind> nextFailures = new ArrayDeque<>();
    private final List<Integer> tried = new ArrayList<>();
    private final Pipeline pipeline = new Pipeline();
    private final ProduceHandler handler = new ProduceHandler(scriptedCore(), _ -> {});

    @ParameterizedTest
    @CsvSource({
        "OUTCOME_UNKNOWN, REQUEST_TIMED_OUT",
        "UNAVAILABLE, NOT_LEADER_OR_FOLLOWER",
        "DISK_FULL, KAFKA_STORAGE_ERROR",
        "NOT_FOUND, UNKNOWN_TOPIC_OR_PARTITION"
    })
    void theBatchesBehindAFailureShareItUntilTheRetry(Kind failure, Errors error) {
        nextFailures.add(failure);

        assertEquals(error, produce(0, 1));
        assertEquals(error, produce(1, 1));
        assertEquals(error, produce(2, Limits.MAX_BATCH_BYTES));
        assertEquals(error, produce(3, 1));

        assertEquals(Errors.NONE, produce(0, 1));
        assertEquals(Errors.NONE, produce(1, 1));
        assertEquals(Errors.MESSAGE_TOO_LARGE, produce(2, Limits.MAX_BATCH_BYTES));
        assertEquals(List.of(0, 0, 1), tried);
    }

    @Test
    void aBatchIsHeldBackOnlyOnceIfTheRetryWentToAnotherBroker() {
        nextFailures.add(Kind.UNAVAILABLE);
        produce(0, 1);

        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, produce(1, 1));
        assertEquals(Errors.NONE, produce(1, 1));
    }

    private BrokerCore scriptedCore() {
        InvocationHandler script = (_, method, arguments) -> {
            if (method.getName().equals("append")) {
                tried.add(((KafkaBatch) arguments[1]).header().baseSequence());
                if (!nextFailures.isEmpty()) {
                    throw new BrokerException(nextFailures.remove(), "as scripted");
                }
            }
            return 0L;
        };
        return (BrokerCore)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {BrokerCore.class}, script);
    }

    private Errors produce(int sequence, int bytes) {
        var batch = MemoryRecords.withIdempotentRecords(
                Compression.NONE, 7, (short) 0, sequence, new SimpleRecord(new byte[bytes]));
        var partition = new PartitionProduceData().setRecords(batch);
        var request = new ProduceRequestData().setAcks((short) -1);
        request.topicData().add(new TopicProduceData().setName("t").setPartitionData(List.of(partition)));
        var reply = new ProduceResponse(handler.produce(new ProduceRequest(request, (short) 8), pipeline));
        return reply.errorCounts().keySet().iterator().next();
    }
}
