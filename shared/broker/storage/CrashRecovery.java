package broker.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs what a crash can leave in a Raft group's directory, before Ratis opens it.
 *
 * <p>Ratis either refuses a log with a bad entry or drops everything from that entry on. We need both. A bad entry at
 * the very end is a <i>torn write</i>: it was never forced to disk, so it was never acknowledged and can go. A bad
 * entry anywhere else is damage, and dropping it would lose acknowledged records.
 *
 * <pre>
 * Ratis's log file = "RaftLog1" (length:varint entry crc32c:int32)* zeros
 * </pre>
 */
final class CrashRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(CrashRecovery.class);
    private static final int HEADER_BYTES = "RaftLog1".length();
    private static final int INVALID = -1;

    private CrashRecovery() {}

    static void recover(Path group) throws IOException {
        undoInterruptedSnapshot(group);
        for (Path file : Disk.list(group.resolve("current"))) {
            String name = file.getFileName().toString();
            if (name.startsWith("log_")) {
                checkLogFile(file, name.startsWith("log_inprogress_"));
            }
        }
    }

    /** Ratis receives a snapshot in tmp, renames sm to sm.tmpDATE, and then renames the snapshot to sm. */
    private static void undoInterruptedSnapshot(Path group) throws IOException {
        Disk.deleteRecursively(group.resolve("tmp"));
        for (Path entry : Disk.list(group)) {
            if (!entry.getFileName().toString().startsWith("sm.tmp")) {
                continue;
            }
            if (Files.exists(group.resolve("sm"))) {
                Disk.deleteRecursively(entry);
            } else {
                Disk.rename(entry, group.resolve("sm"));
            }
        }
    }

    private static void checkLogFile(Path file, boolean wasBeingWritten) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int endOfData = bytes.length;
        while (endOfData > 0 && bytes[endOfData - 1] == 0) {
            endOfData--;
        }
        int position = HEADER_BYTES;
        while (position < endOfData) {
            int next = endOfEntry(bytes, position);
            if (next == INVALID) {
                if (!wasBeingWritten || hasFinalEntryAfter(bytes, position, endOfData)) {
                    throw Disk.damaged(file, "has a bad entry at byte " + position);
                }
                try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    channel.truncate(position).force(true);
                }
                LOG.warn("Removed an incomplete entry, as a crash leaves, from byte {} of {}", position, file);
                return;
            }
            position = next;
        }
    }

    /** Returns whether the data ends with a good entry. The bad entry's length is unreliable, so try every start. */
    private static boolean hasFinalEntryAfter(byte[] bytes, int badEntry, int endOfData) throws IOException {
        for (int start = badEntry + 1; start < endOfData; start++) {
            long end = claimedEnd(bytes, start);
            // A checksum can itself end in zeros.
            boolean isFinal = end >= endOfData && end <= endOfData + Integer.BYTES;
            if (isFinal && endOfEntry(bytes, start) != INVALID) {
                return true;
            }
        }
        return false;
    }

    /** Returns the position after the entry at {@code start}, if the entry is complete and its checksum is right. */
    private static int endOfEntry(byte[] bytes, int start) throws IOException {
        long end = claimedEnd(bytes, start);
        if (end == INVALID || end > bytes.length) {
            return INVALID;
        }
        int checksumAt = (int) end - Integer.BYTES;
        int actual = Disk.checksum(ByteBuffer.wrap(bytes, start, checksumAt - start));
        return actual == ByteBuffer.wrap(bytes).getInt(checksumAt) ? (int) end : INVALID;
    }

    private static long claimedEnd(byte[] bytes, int start) throws IOException {
        var input = CodedInputStream.newInstance(bytes, start, bytes.length - start);
        try {
            long length = input.readRawVarint32();
            return length <= 0 ? INVALID : start + input.getTotalBytesRead() + length + Integer.BYTES;
        } catch (InvalidProtocolBufferException notAVarint) {
            return INVALID;
        }
    }
}
