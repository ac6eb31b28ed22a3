package broker.storage;

import broker.api.Batch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * An open segment: a file of consecutive batches, each in a frame with a checksum.
 *
 * <pre>
 * frame = length:int32 crc32c:int32 firstOffset:int64 batch     (length and checksum cover what follows them)
 * </pre>
 */
final class SegmentFile implements Closeable {
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    /** A batch, the offset of its first record, and the position in the file at which the next frame starts. */
    record Frame(long firstOffset, Batch batch, long nextPosition) {}

    private final Path path;
    private final FileChannel channel;

    private SegmentFile(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    static SegmentFile create(Path path) throws IOException {
        return new SegmentFile(path, FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
    }

    static SegmentFile openForReading(Path path) throws IOException {
        return new SegmentFile(path, FileChannel.open(path));
    }

    /** Appends a frame and returns the file's new size. */
    long append(long firstOffset, Batch batch) throws IOException {
        int length = Long.BYTES + batch.size();
        ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + length);
        frame.position(HEADER_BYTES).putLong(firstOffset).put(batch.bytes()).flip();
        frame.putInt(0, length).putInt(Integer.BYTES, Disk.checksum(frame.slice(HEADER_BYTES, length)));
        while (frame.hasRemaining()) {
            channel.write(frame);
        }
        return channel.position();
    }

    /** Reads and verifies the frame at {@code position}, which must end at or before {@code limit}. */
    Frame read(long position, long limit) throws IOException {
        ByteBuffer header = readFully(position, HEADER_BYTES);
        int length = header.getInt();
        long nextPosition = position + HEADER_BYTES + length;
        if (length < Long.BYTES || nextPosition > limit) {
            throw new DamageException(path, "has an impossible length at byte " + position);
        }
        ByteBuffer body = readFully(position + HEADER_BYTES, length);
        if (Disk.checksum(body) != header.getInt()) {
            throw new DamageException(path, "has a wrong checksum at byte " + position);
        }
        long firstOffset = body.getLong();
        return new Frame(firstOffset, Encoding.batchOf(body.slice()), nextPosition);
    }

    private ByteBuffer readFully(long position, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(length);
        while (buffer.hasRemaining()) {
            int count = channel.read(buffer, position + buffer.position());
            if (count < 0) {
                throw new DamageException(path, "ends too early");
            }
        }
        return buffer.flip();
    }

    void force() throws IOException {
        channel.force(true);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
