package broker.kafka;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.BrokerStatus;
import broker.api.PartitionId;
import java.io.File;
import java.util.LinkedHashMap;
import java.util.List;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteRecordsResponse;

/** Reports how much space this broker's replicas take, and deletes their old records on request. */
final class StorageHandler {
    private final BrokerCore core;

    StorageHandler(BrokerCore core) {
        this.core = core;
    }

    DescribeLogDirsResponseData describe(DescribeLogDirsRequestData request) {
        var topics = new LinkedHashMap<String, DescribeLogDirsTopic>();
        for (BrokerStatus.Partition partition : core.status().partitions()) {
            PartitionId id = partition.id();
            if (partition.local().isPresent() && isWanted(id, request)) {
                var result = new DescribeLogDirsPartition()
                        .setPartitionIndex(id.partition())
                        .setPartitionSize(partition.local().get().bytes());
                topics.computeIfAbsent(id.topic(), name -> new DescribeLogDirsTopic().setName(name))
                        .partitions()
                        .add(result);
            }
        }
        File directory = core.dataDirectory().toFile();
        var result = new DescribeLogDirsResult()
                .setLogDir(directory.getPath())
                .setTotalBytes(directory.getTotalSpace())
                .setUsableBytes(directory.getUsableSpace())
                .setTopics(List.copyOf(topics.values()));
        return new DescribeLogDirsResponseData().setResults(List.of(result));
    }

    private static boolean isWanted(PartitionId id, DescribeLogDirsRequestData request) {
        return request.topics() == null
                || request.topics().stream()
                        .anyMatch(topic -> topic.topic().equals(id.topic())
                                && topic.partitions().contains(id.partition()));
    }

    DeleteRecordsResponseData deleteRecords(DeleteRecordsRequestData request) {
        var reply = new DeleteRecordsResponseData();
        for (DeleteRecordsTopic topic : request.topics()) {
            var results = new DeleteRecordsTopicResult().setName(topic.name());
            reply.topics().add(results);
            for (DeleteRecordsPartition partition : topic.partitions()) {
                var id = new PartitionId(topic.name(), partition.partitionIndex());
                results.partitions().add(deleteBefore(id, partition.offset()));
            }
        }
        return reply;
    }

    private DeleteRecordsPartitionResult deleteBefore(PartitionId id, long offset) {
        var result = new DeleteRecordsPartitionResult().setPartitionIndex(id.partition());
        try {
            boolean isAll = offset == DeleteRecordsRequest.HIGH_WATERMARK;
            core.deleteRecords(id, isAll ? core.fetch(id, 0, 0).endOffset() : offset);
            return result.setLowWatermark(core.fetch(id, 0, 0).startOffset());
        } catch (BrokerException e) {
            return result.setLowWatermark(DeleteRecordsResponse.INVALID_LOW_WATERMARK)
                    .setErrorCode(ErrorCodes.ofPartition(e).code());
        }
    }
}
