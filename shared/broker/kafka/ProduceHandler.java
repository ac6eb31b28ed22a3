package broker.kafka;

import broker.api.BrokerCore;
import broker.api.BrokerException;
import broker.api.CoreLimits;
import broker.api.KafkaBatch;
import broker.api.Names;
import broker.api.PartitionId;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;

/** Serves producers. Whatever {@code acks} asks for, a batch counts only once a majority has it on disk. */
final class ProduceHandler {
    private final BrokerCore core;
    private final IntConsumer onAcknowledged;
    private final BatchValidator validator = new BatchValidator();

    ProduceHandler(BrokerCore core, IntConsumer onAcknowledged) {
        this.core = core;
        this.onAcknowledged = onAcknowledged;
    }

    InitProducerIdResponseData newProducerId(InitProducerIdRequestData request) {
        if (request.transactionalId() != null) {
            throw ErrorCodes.NO_TRANSACTIONS.exception();
        }
        return new InitProducerIdResponseData().setProducerId(core.newProducerId());
    }

    /** Appends to all the partitions at once. Each succeeds or fails by itself. */
    ProduceResponseData produce(ProduceRequest request, Pipeline pipeline) {
        if (request.acks() < -1 || request.acks() > 1) {
            throw Errors.INVALID_REQUIRED_ACKS.exception();
        }
        var reply = new ProduceResponseData();
        var appends = new ArrayList<CompletableFuture<Void>>();
        for (TopicProduceData topic : request.data().topicData()) {
            var results = new TopicProduceResponse().setName(topic.name());
            reply.responses().add(results);
            for (PartitionProduceData partition : topic.partitionData()) {
                var id = new PartitionId(topic.name(), partition.index());
                var result = new PartitionProduceResponse()
                        .setIndex(partition.index())
                        .setBaseOffset(-1);
                results.partitionResponses().add(result);
                if (appends.size() < CoreLimits.MAX_PARTITIONS && Names.isValid(topic.name())) {
                    Runnable append = () -> append(id, partition.records(), request.version(), pipeline, result);
                    appends.add(CompletableFuture.runAsync(append, Thread::startVirtualThread));
                } else {
                    result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
                }
            }
        }
        appends.forEach(CompletableFuture::join);
        return reply;
    }

    /** With {@code acks=0}, only a closed connection can make the producer look for the new leader. */
    void produceWithoutReply(ProduceRequest request) throws ProtocolException {
        for (Errors error : new ProduceResponse(produce(request, new Pipeline()))
                .errorCounts()
                .keySet()) {
            if (error != Errors.NONE) {
                throw new ProtocolException("Its batch with acks=0 failed with " + error + ".");
            }
        }
    }

    private void append(
            PartitionId partition,
            BaseRecords records,
            short version,
            Pipeline pipeline,
            PartitionProduceResponse result) {
        Optional<RecordBatch> header = idempotentHeaderOf(records);
        try {
            header.ifPresent(sent -> pipeline.requireNoFailureAhead(partition, sent));
            KafkaBatch batch = validator.validate(records, version);
            result.setBaseOffset(core.append(partition, batch, Optional.empty()));
            result.setLogStartOffset(core.startOffset(partition));
            onAcknowledged.accept(batch.count());
        } catch (BrokerException e) {
            result.setErrorCode(ErrorCodes.ofPartition(e).code()).setErrorMessage(e.getMessage());
        } catch (ApiException e) {
            result.setErrorCode(Errors.forException(e).code()).setErrorMessage(e.getMessage());
        }
        header.ifPresent(sent -> pipeline.ended(partition, sent, Errors.forCode(result.errorCode())));
    }

    private static Optional<RecordBatch> idempotentHeaderOf(BaseRecords sent) {
        try {
            RecordBatch first = sent instanceof MemoryRecords records ? records.firstBatch() : null;
            return Optional.ofNullable(first)
                    .filter(batch -> batch.sizeInBytes() >= DefaultRecordBatch.RECORD_BATCH_OVERHEAD)
                    .filter(RecordBatch::hasProducerId);
        } catch (RuntimeException _) {
            return Optional.empty(); // The validator says what is wrong with it.
        }
    }
}
