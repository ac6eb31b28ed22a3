package broker.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The index up to which one replica has promised to keep its Raft log. It is stored outside the group's directory,
 * because a log that has lost its end looks just like a log that never had it.
 *
 * <p>The mark is written before each acknowledgement, so a crash of the process leaves it exact. It is forced to disk
 * later, by {@link #force}, because a second fsync would double the cost of every entry.
 *
 * <pre>
 * mark = version:int32 index:int64 crc32c:int32
 * </pre>
 */
public final class AcknowledgementMark implements Closeable {
    static final String DIRECTORY = "marks";
    static final long NO_ENTRY = -1;

    private static final int VERSION = 1;
    private static final int CHECKED_BYTES = Integer.BYTES + Long.BYTES;

    private final Path path;
    private final RandomAccessFile file; // An interrupt would close a FileChannel.
    private final AtomicBoolean isDirty = new AtomicBoolean();
    private long index;

    /** Opens the mark of the group with this directory, or creates it. */
    public AcknowledgementMark(Path group) throws IOException {
        path = pathOf(group);
        if (!Files.exists(path)) {
            Disk.createDirectories(path.getParent());
            Disk.writeAtomically(path, encode(NO_ENTRY));
        }
        index = read(group).orElseThrow();
        file = new RandomAccessFile(path.toFile(), "rw");
    }

    /** Returns nothing if the group has no mark, because it has not been opened yet. */
    static OptionalLong read(Path group) throws IOException {
        Path path = pathOf(group);
        if (!Files.exists(path)) {
            return OptionalLong.empty();
        }
        byte[] bytes = Files.readAllBytes(path);
        long index = ByteBuffer.wrap(Arrays.copyOf(bytes, CHECKED_BYTES)).getLong(Integer.BYTES);
        if (!Arrays.equals(bytes, encode(index))) {
            throw new DamageException(path, "has a wrong version or checksum");
        }
        return OptionalLong.of(index);
    }

    static void delete(Path group) throws IOException {
        Files.deleteIfExists(pathOf(group));
        Disk.force(pathOf(group).getParent());
    }

    /** Call this after the entries up to {@code newIndex} are on disk. */
    public synchronized void raiseTo(long newIndex) throws IOException {
        if (newIndex > index) {
            write(newIndex);
        }
    }

    /** Call this before a new leader replaces the uncommitted entries after {@code newIndex}. */
    public synchronized void lowerTo(long newIndex) throws IOException {
        if (newIndex < index) {
            write(newIndex);
            Disk.force(path);
        }
    }

    /** Forces the mark to disk if it has changed. It holds no lock, so appends do not wait for it. */
    public void force() throws IOException {
        boolean wasDirty = isDirty.getAndSet(false);
        if (wasDirty) {
            Disk.force(path);
        }
    }

    /** The mark fits into one sector, which a disk writes atomically. */
    private void write(long newIndex) throws IOException {
        file.seek(0);
        file.write(encode(newIndex));
        index = newIndex;
        isDirty.set(true);
    }

    private static byte[] encode(long index) {
        ByteBuffer bytes = ByteBuffer.allocate(CHECKED_BYTES + Integer.BYTES);
        bytes.putInt(VERSION).putLong(index);
        return bytes.putInt(Disk.checksum(bytes.slice(0, CHECKED_BYTES))).array();
    }

    private static Path pathOf(Path group) {
        return group.getParent().resolveSibling(DIRECTORY).resolve(group.getFileName());
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
