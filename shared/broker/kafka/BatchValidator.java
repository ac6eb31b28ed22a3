package broker.kafka;

import broker.api.KafkaBatch;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** Reads every record of a new batch once. A bad batch in the log would stop each consumer that reached it. */
final class BatchValidator {
    private static final int CONCURRENT_BATCHES = 2;
    private static final ByteBuffer SNAPPY_STREAM_MAGIC =
            ByteBuffer.wrap(new byte[] {(byte) 0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0});
    private static final int SNAPPY_STREAM_HEADER_BYTES = 16;

    /** Decoding can take many times the memory of the batch itself. */
    private final Semaphore decoders = new Semaphore(CONCURRENT_BATCHES);

    /**
     * Returns the batch in its stored form. Only fields of its header can change.
     *
     * @throws ApiException unless {@code sent} is exactly one valid batch within the limits
     */
    KafkaBatch validate(BaseRecords sent, short version) {
        if (!(sent instanceof MemoryRecords records)) {
            throw new InvalidRecordException("The request has no batch for this partition.");
        }
        requireAtMost(Limits.MAX_BATCH_BYTES, records.sizeInBytes(), "The batch");
        decoders.acquireUninterruptibly();
        try {
            ProduceRequest.validateRecords(version, records);
            var batch = (DefaultRecordBatch) records.batchIterator().next();
            checkHeader(batch);
            Codecs.requireWorking(batch.compressionType());
            ByteBuffer bytes = records.buffer().slice().limit(batch.sizeInBytes());
            if (batch.compressionType() == CompressionType.SNAPPY) {
                checkSnappy(bytes.duplicate()
                        .position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD)
                        .slice());
            }
            batch.setMaxTimestamp(TimestampType.CREATE_TIME, checkRecords(batch));
            batch.setPartitionLeaderEpoch(RecordBatch.NO_PARTITION_LEADER_EPOCH);
            return new KafkaBatch(bytes);
        } catch (ApiException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new InvalidRecordException("The batch cannot be decoded: " + e.getMessage());
        } finally {
            decoders.release();
        }
    }

    private static void checkHeader(DefaultRecordBatch batch) {
        batch.ensureValid();
        if (batch.isTransactional()) {
            throw ErrorCodes.NO_TRANSACTIONS.exception();
        }
        require(!batch.isControlBatch(), "A client cannot write a control batch.");
        require(batch.timestampType() == TimestampType.CREATE_TIME, "A client cannot set the time of the append.");
        require(batch.baseOffset() == 0, "The base offset of a new batch must be 0.");
        require(batch.countOrNull() > 0, "The batch is empty.");
        require(batch.lastOffset() == batch.countOrNull() - 1, "The batch's last offset does not match its count.");
        require(!batch.hasProducerId() || batch.baseSequence() >= 0, "The batch's sequence number is negative.");
    }

    /** Returns the highest timestamp, which some clients leave out of the header. */
    private static long checkRecords(DefaultRecordBatch batch) {
        long maxTimestamp = RecordBatch.NO_TIMESTAMP;
        long bytes = 0;
        try (var records = batch.streamingIterator(BufferSupplier.NO_CACHING, Limits.MAX_BATCH_BYTES)) {
            for (int index = 0; records.hasNext(); index++) {
                Record record = records.next();
                bytes += record.sizeInBytes();
                requireAtMost(Limits.MAX_DECOMPRESSED_BYTES, bytes, "The decompressed batch");
                require(record.offset() == index, "The batch's offsets are not consecutive.");
                require(
                        record.headers().length <= Limits.MAX_HEADERS,
                        "A record has more than " + Limits.MAX_HEADERS + " headers.");
                maxTimestamp = Math.max(maxTimestamp, record.timestamp());
            }
        }
        return maxTimestamp;
    }

    /**
     * Snappy's library allocates whatever size a block claims to have, so check the claims first. librdkafka sends one
     * bare block, and the Java client a header and then blocks with their lengths.
     */
    private static void checkSnappy(ByteBuffer compressed) {
        boolean isStream = compressed.remaining() >= SNAPPY_STREAM_HEADER_BYTES
                && compressed.slice(0, SNAPPY_STREAM_MAGIC.remaining()).equals(SNAPPY_STREAM_MAGIC);
        if (!isStream) {
            checkSnappyBlock(compressed);
            return;
        }
        compressed.position(SNAPPY_STREAM_HEADER_BYTES);
        while (compressed.hasRemaining()) {
            int length = compressed.getInt();
            checkSnappyBlock(compressed.slice(compressed.position(), length));
            compressed.position(compressed.position() + length);
        }
    }

    private static void checkSnappyBlock(ByteBuffer block) {
        long claimed = Integer.toUnsignedLong(ByteUtils.readUnsignedVarint(block));
        requireAtMost(Limits.MAX_DECOMPRESSED_BYTES, claimed, "The decompressed batch");
    }

    private static void requireAtMost(int limit, long bytes, String what) {
        if (bytes > limit) {
            throw new RecordTooLargeException(what + " has more than " + limit + " bytes. Send smaller batches.");
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new InvalidRecordException(message);
        }
    }
}
