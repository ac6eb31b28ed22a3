package broker.storage;

import broker.api.Batch;
import broker.api.KafkaBatch;
import broker.api.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * A batch of format version 1. The broker creates no new ones, but keeps those that it has as they are, because every
 * replica must build the same segments from the same Raft entries, whenever it was upgraded.
 *
 * <pre>
 * batch  = count:int32 (key:string value:string)*
 * string = length:int32 UTF-8 bytes          (length -1 means null)
 * </pre>
 */
record TextBatch(ByteBuffer bytes) implements Batch {
    @Override
    public ByteBuffer bytes() {
        return bytes.slice();
    }

    @Override
    public int count() {
        return bytes().getInt();
    }

    @Override
    public long maxTimestamp() {
        return RecordBatch.NO_TIMESTAMP;
    }

    @Override
    public void forEach(RecordVisitor visitor) throws IOException {
        List<LogRecord> records = records();
        boolean wantsMore = true;
        for (int index = 0; wantsMore && index < records.size(); index++) {
            wantsMore = visitor.visit(index, records.get(index));
        }
    }

    @Override
    public KafkaBatch toKafka() {
        return KafkaBatch.of(records(), RecordBatch.NO_TIMESTAMP);
    }

    private List<LogRecord> records() {
        ByteBuffer input = bytes();
        int count = input.getInt();
        var records = new ArrayList<LogRecord>(count);
        for (int i = 0; i < count; i++) {
            ByteBuffer key = Encoding.getBytes(input);
            ByteBuffer value = Encoding.getBytes(input);
            records.add(new LogRecord(key, value, List.of()));
        }
        return records;
    }
}
