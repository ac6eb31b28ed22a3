package broker.storage;

import broker.api.BrokerException;
import broker.api.BrokerStatus;
import broker.api.CoreLimits;
import broker.api.LogRecord;
import broker.api.ReadResult;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * The committed records of one replica, as a sequence of segment files.
 *
 * <p>Appends go to the <i>active</i> segment and are not forced to disk, because the Raft log already holds them. A
 * full segment is <i>sealed</i>: forced, listed in a checkpoint, and never changed again. After a restart the active
 * segment is thrown away and rebuilt from the Raft log, so a torn write in it needs no repair.
 *
 * <p>Records are never cached. Memory holds a few numbers per segment, and sparse indexes of a few segments.
 */
public final class PartitionLog implements Closeable {
    private static final String SUFFIX = ".segment";
    private static final int INDEX_INTERVAL_BYTES = 8 << 10;
    private static final int CACHED_INDEXES = 4;

    /** The records from {@code startOffset} up to, but not including, {@code endOffset}. */
    public record Segment(long startOffset, long endOffset, long bytes) {}

    /** Maps the first offset of some of a segment's frames to their positions in the file. */
    private static final class SparseIndex {
        private final NavigableMap<Long, Long> positions = new TreeMap<>();

        void add(long offset, long position) {
            if (positions.isEmpty() || position - positions.lastEntry().getValue() >= INDEX_INTERVAL_BYTES) {
                positions.put(offset, position);
            }
        }

        long positionAtOrBefore(long offset) {
            return positions.floorEntry(offset).getValue();
        }
    }

    private final Path directory;
    private final NavigableMap<Long, Segment> sealed = new TreeMap<>();
    private final SequencedMap<Segment, SparseIndex> recentIndexes = new LinkedHashMap<>();
    private Segment active;
    private SegmentFile activeFile;
    private SparseIndex activeIndex;

    /** Opens the log as of a checkpoint: verifies the sealed segments that it lists, and deletes all others. */
    public PartitionLog(Path directory, List<Segment> segments) throws IOException {
        this.directory = directory;
        for (Segment segment : segments) {
            scan(segment);
            sealed.put(segment.startOffset(), segment);
        }
        long endOffset = segments.isEmpty() ? 0 : segments.getLast().endOffset();
        active = new Segment(endOffset, endOffset, 0);
        for (Path file : segmentFiles(directory)) {
            if (file.compareTo(pathOf(active)) > 0) {
                throw new DamageException(file, "is newer than the last checkpoint, so a checkpoint is missing");
            }
        }
        Files.deleteIfExists(pathOf(active));
        startNextSegment();
    }

    /** Appends a batch and returns the offset of its first record. */
    public synchronized long append(Batch batch) throws IOException {
        long offset = active.endOffset();
        long bytes = activeFile.append(offset, batch);
        activeIndex.add(offset, active.bytes());
        active = new Segment(active.startOffset(), offset + batch.count(), bytes);
        return offset;
    }

    /** Stores the list of sealed segments durably. */
    @FunctionalInterface
    public interface CheckpointWriter {
        void write(List<Segment> segments) throws IOException;
    }

    /**
     * Seals the active segment, and drops old segments while the rest holds at least {@code retentionBytes}. Files are
     * created and deleted only after the checkpoint is written, so a crash at any point leaves a complete log.
     */
    public synchronized void seal(long retentionBytes, CheckpointWriter checkpoint) throws IOException {
        activeFile.force();
        activeFile.close();
        if (active.bytes() > 0) {
            sealed.put(active.startOffset(), active);
        } else {
            Files.delete(pathOf(active));
        }
        active = new Segment(active.endOffset(), active.endOffset(), 0);
        while (sealed.size() > 1 && bytes() - sealed.firstEntry().getValue().bytes() >= retentionBytes) {
            sealed.pollFirstEntry();
        }
        checkpoint.write(List.copyOf(sealed.values()));
        startNextSegment();
    }

    private void startNextSegment() throws IOException {
        for (Path file : segmentFiles(directory)) {
            if (!sealed.isEmpty() && file.compareTo(pathOf(sealed.firstEntry().getValue())) < 0) {
                Files.delete(file);
            }
        }
        activeFile = SegmentFile.create(pathOf(active));
        activeIndex = new SparseIndex();
    }

    /** Reads records from {@code offset} on. At or beyond the end of the log, the result has no records. */
    public synchronized ReadResult read(long offset, int maxRecords) throws IOException, BrokerException {
        if (offset < startOffset()) {
            throw new BrokerException(
                    BrokerException.Kind.OFFSET_OUT_OF_RANGE,
                    "Retention has deleted offset " + offset + ". The oldest offset is now " + startOffset() + ".");
        }
        var records = new ArrayList<LogRecord>();
        long endOffset = Math.min(active.endOffset(), offset + Math.min(maxRecords, Long.MAX_VALUE - offset));
        long next = offset;
        long bytesRead = 0;
        while (next < endOffset && bytesRead < CoreLimits.MAX_READ_BYTES) {
            Segment segment = next >= active.startOffset()
                    ? active
                    : sealed.floorEntry(next).getValue();
            long position = indexOf(segment).positionAtOrBefore(next);
            try (var file = SegmentFile.openForReading(pathOf(segment))) {
                while (next < Math.min(endOffset, segment.endOffset()) && bytesRead < CoreLimits.MAX_READ_BYTES) {
                    SegmentFile.Frame frame = file.read(position, segment.bytes());
                    long from = next - frame.firstOffset();
                    long to = Math.min(frame.batch().count(), endOffset - frame.firstOffset());
                    if (from < to) {
                        Iterator<LogRecord> unread = frame.batch()
                                .records()
                                .subList((int) from, (int) to)
                                .iterator();
                        while (unread.hasNext() && bytesRead < CoreLimits.MAX_READ_BYTES) {
                            LogRecord record = unread.next();
                            records.add(record);
                            next++;
                            bytesRead += Batch.sizeOf(record);
                        }
                    }
                    position = frame.nextPosition();
                }
            }
        }
        return new ReadResult(records, startOffset(), active.endOffset());
    }

    private SparseIndex indexOf(Segment segment) throws IOException {
        if (segment.equals(active)) {
            return activeIndex;
        }
        SparseIndex index = recentIndexes.containsKey(segment) ? recentIndexes.get(segment) : scan(segment);
        recentIndexes.putLast(segment, index);
        if (recentIndexes.size() > CACHED_INDEXES) {
            recentIndexes.pollFirstEntry();
        }
        return index;
    }

    /** Verifies every frame of a sealed segment, and returns its index. */
    private SparseIndex scan(Segment segment) throws IOException {
        var index = new SparseIndex();
        readSealed(directory, segment, (offset, position, _) -> index.add(offset, position));
        return index;
    }

    /** Receives a batch, the offset of its first record, and its position in the segment's file. */
    @FunctionalInterface
    public interface BatchVisitor {
        void visit(long offset, long position, Batch batch) throws IOException;
    }

    /** Reads and verifies a sealed segment. The log need not be open. */
    public static void readSealed(Path directory, Segment segment, BatchVisitor visitor) throws IOException {
        Path path = pathOf(directory, segment);
        if (!Files.exists(path)) {
            throw new DamageException(path, "is missing");
        }
        try (var file = SegmentFile.openForReading(path)) {
            long position = 0;
            long offset = segment.startOffset();
            while (position < segment.bytes()) {
                SegmentFile.Frame frame = file.read(position, segment.bytes());
                if (frame.firstOffset() != offset) {
                    throw new DamageException(path, "does not have offset " + offset + " at byte " + position);
                }
                visitor.visit(offset, position, frame.batch());
                offset += frame.batch().count();
                position = frame.nextPosition();
            }
        }
    }

    /** Reads the segment files from {@code offset} on without a checkpoint, each up to its first bad frame. */
    public static void salvage(Path directory, long offset, BatchVisitor visitor) throws IOException {
        Path first = pathOf(directory, new Segment(offset, offset, 0));
        for (Path path : segmentFiles(directory)) {
            if (path.compareTo(first) < 0) {
                continue;
            }
            try (var file = SegmentFile.openForReading(path)) {
                long size = Files.size(path);
                long position = 0;
                while (position < size) {
                    SegmentFile.Frame frame = file.read(position, size);
                    visitor.visit(frame.firstOffset(), position, frame.batch());
                    position = frame.nextPosition();
                }
            } catch (DamageException tornOrDamaged) {
                continue;
            }
        }
    }

    public synchronized BrokerStatus.Replica status() {
        return new BrokerStatus.Replica(startOffset(), active.endOffset(), bytes());
    }

    public synchronized long endOffset() {
        return active.endOffset();
    }

    public synchronized long activeBytes() {
        return active.bytes();
    }

    private long startOffset() {
        return sealed.isEmpty() ? active.startOffset() : sealed.firstKey();
    }

    private long bytes() {
        return active.bytes()
                + sealed.values().stream().mapToLong(Segment::bytes).sum();
    }

    public Path pathOf(Segment segment) {
        return pathOf(directory, segment);
    }

    private static Path pathOf(Path directory, Segment segment) {
        return directory.resolve(String.format(Locale.ROOT, "%020d%s", segment.startOffset(), SUFFIX));
    }

    private static List<Path> segmentFiles(Path directory) throws IOException {
        return Disk.list(directory).stream()
                .filter(file -> file.toString().endsWith(SUFFIX))
                .toList();
    }

    @Override
    public synchronized void close() throws IOException {
        activeFile.close();
    }
}
