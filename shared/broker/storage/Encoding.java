package broker.storage;

import broker.api.Batch;
import broker.api.KafkaBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** What the formats of Raft entries and segments have in common. */
final class Encoding {
    private static final int NULL_LENGTH = -1;

    private Encoding() {}

    /** A stored Kafka batch begins with the base offset 0, and a batch of version 1 with a count of at least 1. */
    static Batch batchOf(ByteBuffer bytes) {
        return bytes.getInt(bytes.position()) == 0 ? new KafkaBatch(bytes) : new TextBatch(bytes);
    }

    /**
     * Returns the checksum that the keys and values have as a {@link TextBatch}. So a retry has the same checksum as
     * the original, although its timestamp differs, and even if the broker was upgraded in between.
     */
    static int contentChecksum(Batch batch) throws IOException {
        var crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(batch.count()).flip());
        batch.forEach((_, record) -> {
            ByteBuffer encoded = ByteBuffer.allocate(record.size());
            putBytes(encoded, record.key());
            putBytes(encoded, record.value());
            crc.update(encoded.flip());
            return true;
        });
        return (int) crc.getValue();
    }

    /** Writes a length and the bytes, which may be null. */
    static void putBytes(ByteBuffer output, ByteBuffer bytes) {
        if (bytes == null) {
            output.putInt(NULL_LENGTH);
        } else {
            output.putInt(bytes.remaining()).put(bytes.duplicate());
        }
    }

    static ByteBuffer getBytes(ByteBuffer input) {
        int length = input.getInt();
        if (length == NULL_LENGTH) {
            return null;
        }
        ByteBuffer bytes = input.slice(input.position(), length);
        input.position(input.position() + length);
        return bytes;
    }
}
