package broker.api;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * A record batch in Kafka's format (magic 2), as its producer encoded and compressed it. Its base offset stays 0 until
 * a consumer fetches it. Kafka's checksum leaves that field out, so that a broker can set it without re-encoding.
 */
public record KafkaBatch(ByteBuffer bytes) implements Batch {
    /** Encodes at least one record, without compression. */
    public static KafkaBatch of(List<LogRecord> records, long timestamp) {
        SimpleRecord[] converted =
                records.stream().map(record -> encode(record, timestamp)).toArray(SimpleRecord[]::new);
        return new KafkaBatch(
                MemoryRecords.withRecords(Compression.NONE, converted).buffer());
    }

    @Override
    public ByteBuffer bytes() {
        return bytes.slice();
    }

    /** Returns the library's view of the batch, which has the producer's id, epoch and sequence numbers. */
    public RecordBatch header() {
        return viewOf(bytes());
    }

    @Override
    public int count() {
        return header().countOrNull();
    }

    @Override
    public long maxTimestamp() {
        return header().maxTimestamp();
    }

    @Override
    public void forEach(RecordVisitor visitor) throws IOException {
        try (var records = header().streamingIterator(BufferSupplier.NO_CACHING)) {
            boolean wantsMore = true;
            for (int index = 0; wantsMore && records.hasNext(); index++) {
                wantsMore = visitor.visit(index, decode(records.next()));
            }
        }
    }

    @Override
    public KafkaBatch toKafka() {
        return this;
    }

    /** Returns a copy for a consumer, in which the records have their offsets. */
    public byte[] startingAt(long firstOffset) {
        byte[] copy = Utils.toArray(bytes);
        viewOf(ByteBuffer.wrap(copy)).setLastOffset(firstOffset + count() - 1);
        return copy;
    }

    /** Finds the first record from {@code minOffset} on whose timestamp is at least {@code timestamp}. */
    public Optional<TimedOffset> firstSince(long timestamp, long firstOffset, long minOffset) {
        try (var records = header().streamingIterator(BufferSupplier.NO_CACHING)) {
            while (records.hasNext()) {
                Record record = records.next();
                if (record.timestamp() >= timestamp && firstOffset + record.offset() >= minOffset) {
                    return Optional.of(new TimedOffset(firstOffset + record.offset(), record.timestamp()));
                }
            }
            return Optional.empty();
        }
    }

    private static MutableRecordBatch viewOf(ByteBuffer bytes) {
        return MemoryRecords.readableRecords(bytes).batchIterator().next();
    }

    private static SimpleRecord encode(LogRecord record, long timestamp) {
        Header[] headers = record.headers().stream()
                .map(header -> new RecordHeader(header.name(), Utils.toNullableArray(header.value())))
                .toArray(Header[]::new);
        return new SimpleRecord(timestamp, record.key(), record.value(), headers);
    }

    private static LogRecord decode(Record record) {
        var headers = new ArrayList<LogRecord.Header>();
        for (Header header : record.headers()) {
            headers.add(new LogRecord.Header(header.key(), Utils.wrapNullable(header.value())));
        }
        return new LogRecord(record.key(), record.value(), headers);
    }
}
