package broker.kafka;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.CoreLimits;
import broker.api.FetchResult;
import broker.api.PartitionId;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.HashMap;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Serves consumers their batches, and the offsets at which they can start. */
final class FetchHandler {
    /** The largest reply is one batch of the largest size, and encoding it makes a copy. */
    private static final int REPLY_MEMORY_BYTES = 2 * CoreLimits.MAX_APPEND_BYTES;

    private final BrokerCore core;

    FetchHandler(BrokerCore core) {
        this.core = core;
    }

    /** The reply opens no fetch session, so the client names all its partitions in every request. */
    FetchResponseData fetch(FetchRequestData request, Reservation memory)
            throws ProtocolException, InterruptedException {
        if (request.minBytes() > 0) {
            awaitRecords(request);
        }
        memory.add(REPLY_MEMORY_BYTES);
        int maxBytes = Math.clamp(request.maxBytes(), 1, CoreLimits.MAX_READ_BYTES);
        int bytes = 0;
        var reply = new FetchResponseData();
        for (FetchTopic topic : request.topics()) {
            var results = new FetchableTopicResponse().setTopic(topic.topic());
            reply.responses().add(results);
            for (FetchPartition partition : topic.partitions()) {
                int room = Math.min(Math.max(1, partition.partitionMaxBytes()), Math.max(0, maxBytes - bytes));
                PartitionData result =
                        read(new PartitionId(topic.topic(), partition.partition()), partition.fetchOffset(), room);
                // Only the reply's first batch may exceed the limits, so that a consumer never gets stuck on it.
                if (bytes > 0 && result.records().sizeInBytes() > room) {
                    result.setRecords(MemoryRecords.EMPTY);
                }
                bytes += result.records().sizeInBytes();
                results.partitions().add(result);
            }
        }
        return reply;
    }

    private void awaitRecords(FetchRequestData request) {
        var offsets = new HashMap<PartitionId, Long>();
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition partition : topic.partitions()) {
                offsets.put(new PartitionId(topic.topic(), partition.partition()), partition.fetchOffset());
            }
        }
        long millis = Math.clamp(request.maxWaitMs(), 0, Limits.MAX_FETCH_WAIT.toMillis());
        core.awaitRecords(offsets, Duration.ofMillis(millis));
    }

    private PartitionData read(PartitionId partition, long offset, int maxBytes) {
        var reply = new PartitionData()
                .setPartitionIndex(partition.partition())
                .setHighWatermark(-1)
                .setRecords(MemoryRecords.EMPTY);
        try {
            FetchResult result = core.fetch(partition, offset, maxBytes);
            if (offset > result.endOffset()) {
                return reply.setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code());
            }
            return reply.setLogStartOffset(result.startOffset())
                    .setHighWatermark(result.endOffset())
                    .setLastStableOffset(result.endOffset())
                    .setRecords(MemoryRecords.readableRecords(result.batches()));
        } catch (BrokerException e) {
            return reply.setErrorCode(ErrorCodes.ofPartition(e).code());
        }
    }

    ListOffsetsResponseData listOffsets(ListOffsetsRequestData request) {
        var reply = new ListOffsetsResponseData();
        for (ListOffsetsTopic topic : request.topics()) {
            var results = new ListOffsetsTopicResponse().setName(topic.name());
            reply.topics().add(results);
            for (ListOffsetsPartition partition : topic.partitions()) {
                results.partitions()
                        .add(offsetAt(
                                new PartitionId(topic.name(), partition.partitionIndex()), partition.timestamp()));
            }
        }
        return reply;
    }

    private ListOffsetsPartitionResponse offsetAt(PartitionId partition, long timestamp) {
        var reply = new ListOffsetsPartitionResponse().setPartitionIndex(partition.partition());
        try {
            if (timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP) {
                reply.setOffset(core.fetch(partition, 0, 0).startOffset());
            } else if (timestamp == ListOffsetsRequest.LATEST_TIMESTAMP) {
                reply.setOffset(core.fetch(partition, 0, 0).endOffset());
            } else if (timestamp == ListOffsetsRequest.MAX_TIMESTAMP) {
                core.newest(partition)
                        .ifPresent(found -> reply.setOffset(found.offset()).setTimestamp(found.timestamp()));
            } else if (timestamp < 0) {
                reply.setErrorCode(Errors.UNSUPPORTED_VERSION.code());
            } else {
                core.firstSince(partition, timestamp)
                        .ifPresent(found -> reply.setOffset(found.offset()).setTimestamp(found.timestamp()));
            }
        } catch (BrokerException e) {
            reply.setErrorCode(ErrorCodes.ofPartition(e).code());
        }
        return reply;
    }
}
