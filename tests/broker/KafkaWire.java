package broker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;

/** One connection that sends single requests, to see the error codes that a real client hides behind its retries. */
final class KafkaWire implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream input;
    private RequestHeader lastHeader;

    KafkaWire(String hostAndPort) throws IOException {
        socket = new Socket(Utils.getHost(hostAndPort), Utils.getPort(hostAndPort));
        socket.setSoTimeout((int) KafkaFixture.PATIENCE.toMillis());
        input = new DataInputStream(socket.getInputStream());
    }

    static KafkaWire to(Node broker) throws IOException {
        return new KafkaWire(broker.host() + ":" + broker.port());
    }

    void sendFrame(int announcedLength, byte[] content) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + content.length)
                .putInt(announcedLength)
                .put(content);
        socket.getOutputStream().write(frame.array());
    }

    void send(ApiMessage request, int version) throws IOException {
        lastHeader = new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, "test", 1);
        ByteBuffer bytes =
                RequestUtils.serialize(lastHeader.data(), lastHeader.headerVersion(), request, (short) version);
        sendFrame(bytes.remaining(), Utils.toArray(bytes));
    }

    AbstractResponse receive() throws IOException {
        return AbstractResponse.parseResponse(ByteBuffer.wrap(input.readNBytes(input.readInt())), lastHeader);
    }

    AbstractResponse call(ApiMessage request, int version) throws IOException {
        send(request, version);
        return receive();
    }

    Errors errorOf(ApiMessage request, int version) throws IOException {
        return call(request, version).errorCounts().keySet().stream()
                .filter(error -> error != Errors.NONE)
                .findAny()
                .orElse(Errors.NONE);
    }

    /** Appends to partition 0, and returns "offset N" or the name of the error. */
    String produce(String topic, MemoryRecords batch) throws IOException {
        var reply = (ProduceResponse) call(produceRequest(topic, batch), 8);
        PartitionProduceResponse result =
                reply.data().responses().iterator().next().partitionResponses().getFirst();
        return result.errorCode() == 0
                ? "offset " + result.baseOffset()
                : Errors.forCode(result.errorCode()).name();
    }

    static ProduceRequestData produceRequest(String topic, MemoryRecords batch) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        request.topicData()
                .add(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(batch))));
        return request;
    }

    static FetchRequestData fetchRequest(String topic, long offset) {
        var partition = new FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(1);
        return new FetchRequestData()
                .setTopics(List.of(new FetchTopic().setTopic(topic).setPartitions(List.of(partition))));
    }

    /** Returns the first batch in the reply to a fetch that has been sent. */
    RecordBatch receiveBatch() throws IOException {
        var reply = (FetchResponse) receive();
        return FetchResponse.recordsOrFail(
                        reply.data().responses().getFirst().partitions().getFirst())
                .batchIterator()
                .next();
    }

    /** Returns one record of producer 7. */
    static MemoryRecords batch(int epoch, int sequence, int valueBytes) {
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE,
                7,
                (short) epoch,
                sequence,
                new SimpleRecord(System.currentTimeMillis(), new byte[valueBytes]));
    }

    /** Gives a batch that a test has changed the right checksum again. */
    static MemoryRecords withChecksum(MemoryRecords batch) {
        var crc = new CRC32C();
        crc.update(batch.buffer().position(DefaultRecordBatch.CRC_OFFSET + Integer.BYTES));
        batch.buffer().putInt(DefaultRecordBatch.CRC_OFFSET, (int) crc.getValue());
        return batch;
    }

    void assertDisconnected() throws IOException {
        assertEquals(-1, input.read());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
