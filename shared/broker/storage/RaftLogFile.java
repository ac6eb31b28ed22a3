package broker.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * One file of a Raft log, read without Ratis.
 *
 * <p>Ratis either refuses a log with a bad entry or drops everything from that entry on. We need both. A bad entry at
 * the very end may be a <i>torn write</i>: it was never forced to disk, so it was never acknowledged and can go. A bad
 * entry anywhere else is damage, and dropping it would lose acknowledged records.
 *
 * <pre>
 * file = "RaftLog1" (length:varint entry crc32c:int32)* zeros
 * </pre>
 *
 * @param lastIndex empty for the open file, to which Ratis appends
 */
public record RaftLogFile(Path path, long firstIndex, OptionalLong lastIndex) {
    private static final Pattern OPEN_NAME = Pattern.compile("log_inprogress_(\\d+)");
    private static final Pattern CLOSED_NAME = Pattern.compile("log_(\\d+)-(\\d+)");
    private static final byte[] HEADER = "RaftLog1".getBytes(US_ASCII);
    private static final int INVALID = -1;

    /** Receives an entry in Ratis's encoding. */
    @FunctionalInterface
    public interface EntryVisitor {
        void visit(long index, ByteBuffer entry) throws IOException;
    }

    /** The index of the last good entry, and the position of the torn write that follows it, if there is one. */
    record End(long index, OptionalInt tornAt) {}

    /** Returns the log files of the group with this directory, oldest first. */
    public static List<RaftLogFile> list(Path group) throws IOException {
        var files = new ArrayList<RaftLogFile>();
        for (Path path : Disk.list(group.resolve("current"))) {
            Matcher open = OPEN_NAME.matcher(path.getFileName().toString());
            Matcher closed = CLOSED_NAME.matcher(path.getFileName().toString());
            if (open.matches()) {
                files.add(new RaftLogFile(path, Long.parseLong(open.group(1)), OptionalLong.empty()));
            } else if (closed.matches()) {
                OptionalLong lastIndex = OptionalLong.of(Long.parseLong(closed.group(2)));
                files.add(new RaftLogFile(path, Long.parseLong(closed.group(1)), lastIndex));
            }
        }
        files.sort(Comparator.comparingLong(RaftLogFile::firstIndex));
        return files;
    }

    public boolean isOpen() {
        return lastIndex.isEmpty();
    }

    End verify() throws IOException {
        return read((_, _) -> {});
    }

    /** Visits the entries in order, and throws at the first damaged one. */
    End read(EntryVisitor visitor) throws IOException {
        byte[] bytes = Files.readAllBytes(path);
        int endOfData = bytes.length;
        while (endOfData > 0 && bytes[endOfData - 1] == 0) {
            endOfData--;
        }
        int headerBytes = Math.min(HEADER.length, endOfData);
        if (!Arrays.equals(bytes, 0, headerBytes, HEADER, 0, headerBytes)) {
            throw new DamageException(path, "has a wrong header");
        }
        long index = firstIndex - 1;
        int position = HEADER.length;
        while (position < endOfData) {
            int next = endOfEntry(bytes, position);
            if (next == INVALID) {
                if (!isOpen() || hasFinalEntryAfter(bytes, position, endOfData)) {
                    throw new DamageException(path, "has a bad entry at byte " + position);
                }
                return new End(index, OptionalInt.of(position));
            }
            index++;
            visitor.visit(
                    index,
                    CodedInputStream.newInstance(bytes, position, next - position)
                            .readByteBuffer());
            position = next;
        }
        if (!isOpen() && index != lastIndex.getAsLong()) {
            throw new DamageException(path, "does not end with entry " + lastIndex.getAsLong());
        }
        return new End(index, OptionalInt.empty());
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
