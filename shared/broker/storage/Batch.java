package broker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import broker.api.LogRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The records of one append, encoded once by the leader. The same bytes then go into the Raft log, over the network and
 * into a segment; only a read decodes them.
 *
 * <pre>
 * batch  = count:int32 (key:string value:string)*
 * string = length:int32 UTF-8 bytes          (length -1 means null)
 * </pre>
 */
public record Batch(ByteBuffer bytes) {
    private static final int NULL_LENGTH = -1;

    public static Batch of(List<LogRecord> records) {
        var strings = new ArrayList<byte[]>();
        for (LogRecord record : records) {
            strings.add(record.key() == null ? null : record.key().getBytes(UTF_8));
            strings.add(record.value().getBytes(UTF_8));
        }
        int size = Integer.BYTES;
        for (byte[] string : strings) {
            size += Integer.BYTES + (string == null ? 0 : string.length);
        }
        ByteBuffer bytes = ByteBuffer.allocate(size).putInt(records.size());
        for (byte[] string : strings) {
            putString(bytes, string);
        }
        return new Batch(bytes.flip());
    }

    /** Returns the bytes that a record takes up in a batch. */
    static int sizeOf(LogRecord record) {
        int keyBytes = record.key() == null ? 0 : record.key().getBytes(UTF_8).length;
        return 2 * Integer.BYTES + keyBytes + record.value().getBytes(UTF_8).length;
    }

    /** Returns a view with its own position, so that reading it does not change the batch. */
    @Override
    public ByteBuffer bytes() {
        return bytes.slice();
    }

    public int size() {
        return bytes.remaining();
    }

    public int count() {
        return bytes().getInt();
    }

    public List<LogRecord> records() {
        ByteBuffer input = bytes();
        int count = input.getInt();
        var records = new ArrayList<LogRecord>(count);
        for (int i = 0; i < count; i++) {
            String key = getString(input);
            String value = getString(input);
            records.add(new LogRecord(key, value));
        }
        return records;
    }

    static void putString(ByteBuffer output, byte[] utf8) {
        if (utf8 == null) {
            output.putInt(NULL_LENGTH);
        } else {
            output.putInt(utf8.length).put(utf8);
        }
    }

    static String getString(ByteBuffer input) {
        int length = input.getInt();
        if (length == NULL_LENGTH) {
            return null;
        }
        byte[] utf8 = new byte[length];
        input.get(utf8);
        return new String(utf8, UTF_8);
    }
}
