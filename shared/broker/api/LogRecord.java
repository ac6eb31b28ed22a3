package broker.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;

/** One record of a partition. The key, the value and a header's value can be null. */
public record LogRecord(ByteBuffer key, ByteBuffer value, List<Header> headers) {
    private static final int LENGTH_BYTES = 2 * Integer.BYTES;

    public record Header(String name, ByteBuffer value) {}

    /** Creates a record of text in UTF-8. */
    public LogRecord(String key, String value) {
        this(encode(key), encode(value), List.of());
    }

    /** Returns how much this record counts towards {@link CoreLimits#MAX_READ_BYTES}. */
    public int size() {
        int size = LENGTH_BYTES + sizeOf(key) + sizeOf(value);
        for (Header header : headers) {
            size += LENGTH_BYTES + header.name().length() + sizeOf(header.value());
        }
        return size;
    }

    private static int sizeOf(ByteBuffer bytes) {
        return bytes == null ? 0 : bytes.remaining();
    }

    private static ByteBuffer encode(String text) {
        return text == null ? null : ByteBuffer.wrap(text.getBytes(UTF_8));
    }
}
