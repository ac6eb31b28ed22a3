package broker.storage;

import broker.api.Batch;
import broker.api.BrokerException;
import broker.api.BrokerStatus;
import broker.api.CoreLimits;
import broker.api.FetchResult;
import broker.api.KafkaBatch;
import broker.api.LogRecord;
import broker.api.ReadResult;
import broker.api.TimedOffset;
import broker.api.TopicSettings;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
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

    /** The highest timestamp in each segment, by its start offset. A search by time reads only one segment. */
    private final NavigableMap<Long, Long> maxTimestamps = new TreeMap<>();

    private Segment active;
    private SegmentFile activeFile;
    private SparseIndex activeIndex;
    private long firstActiveTimestamp;

    /** The records before this offset are deleted, even if their segment has to stay for later ones. */
    private long trimOffset;

    /** Opens the log as of a checkpoint: verifies the sealed segments that it lists, and deletes all others. */
    public PartitionLog(Path directory, List<Segment> segments, long trimOffset) throws IOException {
        this.directory = directory;
        this.trimOffset = trimOffset;
        for (Segment segment : segments) {
            readSealed(directory, segment, (_, _, batch) -> noteTimestamp(segment, batch));
            sealed.put(segment.startOffset(), segment);
        }
        long endOffset = segments.isEmpty() ? trimOffset : segments.getLast().endOffset();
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
        noteTimestamp(active, batch);
        if (active.bytes() == 0) {
            firstActiveTimestamp = batch.maxTimestamp();
        }
        active = new Segment(active.startOffset(), offset + batch.count(), bytes);
        return offset;
    }

    private void noteTimestamp(Segment segment, Batch batch) {
        maxTimestamps.merge(segment.startOffset(), batch.maxTimestamp(), Math::max);
    }

    /** Hides the records before {@code offset}. The next {@link #seal} deletes the segments that have no others. */
    public synchronized void trim(long offset) {
        trimOffset = Math.clamp(offset, trimOffset, active.endOffset());
    }

    public synchronized long trimOffset() {
        return trimOffset;
    }

    /** Returns the offset to trim to, if retention calls for a trim and a seal that no append has brought about. */
    public synchronized OptionalLong dueTrim(TopicSettings settings, long nowMillis) throws IOException {
        long offset = startOffset();
        boolean isSealDue = canDropOldest(settings.retentionBytes());
        if (settings.retentionMillis().isPresent()) {
            long cutoff = nowMillis - settings.retentionMillis().getAsLong();
            offset = Math.max(offset, endOfSegmentsBefore(cutoff, nowMillis));
            // A trickle of appends would otherwise keep the active segment young.
            isSealDue |= active.bytes() > 0 && timeOf(active, firstActiveTimestamp, nowMillis) < cutoff;
        }
        return isSealDue || offset > startOffset() ? OptionalLong.of(offset) : OptionalLong.empty();
    }

    private long endOfSegmentsBefore(long cutoff, long nowMillis) throws IOException {
        for (Map.Entry<Long, Long> newest : maxTimestamps.entrySet()) {
            Segment segment = sealed.getOrDefault(newest.getKey(), active);
            if (timeOf(segment, newest.getValue(), nowMillis) >= cutoff) {
                return segment.startOffset();
            }
        }
        return active.endOffset();
    }

    /** Records without a timestamp, or with one in the future, are as old as their file. */
    private long timeOf(Segment segment, long timestamp, long nowMillis) throws IOException {
        return timestamp >= 0 && timestamp <= nowMillis
                ? timestamp
                : Files.getLastModifiedTime(pathOf(segment)).toMillis();
    }

    private boolean canDropOldest(long retentionBytes) {
        if (sealed.isEmpty()) {
            return false;
        }
        Segment oldest = sealed.firstEntry().getValue();
        return oldest.endOffset() <= trimOffset || bytes() - oldest.bytes() >= retentionBytes;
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
        while (canDropOldest(retentionBytes)) {
            long dropped = sealed.pollFirstEntry().getKey();
            maxTimestamps.remove(dropped);
        }
        checkpoint.write(List.copyOf(sealed.values()));
        startNextSegment();
    }

    private void startNextSegment() throws IOException {
        for (Path file : segmentFiles(directory)) {
            if (file.compareTo(pathOf(oldestSegment())) < 0) {
                Files.delete(file);
            }
        }
        activeFile = SegmentFile.create(pathOf(active));
        activeIndex = new SparseIndex();
    }

    /** Reads records from {@code offset} on. At or beyond the end of the log, the result has no records. */
    public synchronized ReadResult read(long offset, int maxRecords) throws IOException, BrokerException {
        var page = new Page(offset, maxRecords);
        readFrom(offset, page);
        return new ReadResult(page.records, startOffset(), active.endOffset());
    }

    /** Collects records until it has enough of them, or enough bytes. */
    private static final class Page implements BatchReader {
        private final List<LogRecord> records = new ArrayList<>();
        private final long offset;
        private final int maxRecords;
        private long bytes;

        Page(long offset, int maxRecords) {
            this.offset = offset;
            this.maxRecords = maxRecords;
        }

        @Override
        public boolean accept(long firstOffset, Batch batch) throws IOException {
            batch.forEach((index, record) -> {
                if (firstOffset + index >= offset) {
                    records.add(record);
                    bytes += record.size();
                }
                return hasRoom();
            });
            return hasRoom();
        }

        private boolean hasRoom() {
            return records.size() < maxRecords && bytes < CoreLimits.MAX_READ_BYTES;
        }
    }

    /** Reads the batch that holds {@code offset}, and as many more as fit. If {@code maxBytes} is 0, it reads none. */
    public synchronized FetchResult fetch(long offset, int maxBytes) throws IOException, BrokerException {
        var output = new ByteArrayOutputStream();
        if (maxBytes > 0) {
            readFrom(offset, (firstOffset, stored) -> {
                KafkaBatch batch = stored.toKafka();
                boolean fits = output.size() == 0 || output.size() + batch.size() <= maxBytes;
                if (fits) {
                    output.writeBytes(batch.startingAt(firstOffset));
                }
                return fits;
            });
        }
        return new FetchResult(ByteBuffer.wrap(output.toByteArray()), startOffset(), active.endOffset());
    }

    /** Finds the first record whose timestamp is at least {@code timestamp}. */
    public synchronized Optional<TimedOffset> firstSince(long timestamp) throws IOException, BrokerException {
        long segmentStart = maxTimestamps.entrySet().stream()
                .filter(segment -> segment.getValue() >= timestamp)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(active.endOffset());
        var found = new ArrayList<TimedOffset>();
        readFrom(Math.max(segmentStart, startOffset()), (firstOffset, batch) -> {
            if (batch.maxTimestamp() >= timestamp) {
                batch.toKafka().firstSince(timestamp, firstOffset, trimOffset).ifPresent(found::add);
            }
            return found.isEmpty();
        });
        return found.stream().findFirst();
    }

    /** Finds the first record with the highest timestamp. */
    public synchronized Optional<TimedOffset> newest() throws IOException, BrokerException {
        return maxTimestamps.isEmpty() ? Optional.empty() : firstSince(Collections.max(maxTimestamps.values()));
    }

    /** Receives a batch, and returns whether it wants the next one. */
    @FunctionalInterface
    private interface BatchReader {
        boolean accept(long firstOffset, Batch batch) throws IOException;
    }

    /** Gives the reader the batch that holds {@code offset}, and then the later ones. */
    private void readFrom(long offset, BatchReader reader) throws IOException, BrokerException {
        if (offset < startOffset()) {
            throw new BrokerException(
                    BrokerException.Kind.OFFSET_OUT_OF_RANGE,
                    "Retention has deleted offset " + offset + ". The oldest offset is now " + startOffset() + ".");
        }
        long next = offset;
        boolean wantsMore = true;
        while (wantsMore && next < active.endOffset()) {
            Segment segment = next >= active.startOffset()
                    ? active
                    : sealed.floorEntry(next).getValue();
            long position = indexOf(segment).positionAtOrBefore(next);
            try (var file = SegmentFile.openForReading(pathOf(segment))) {
                while (wantsMore && next < segment.endOffset()) {
                    SegmentFile.Frame frame = file.read(position, segment.bytes());
                    long endOfBatch = frame.firstOffset() + frame.batch().count();
                    if (endOfBatch > next) {
                        wantsMore = reader.accept(frame.firstOffset(), frame.batch());
                        next = endOfBatch;
                    }
                    position = frame.nextPosition();
                }
            }
        }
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
        return Math.max(trimOffset, oldestSegment().startOffset());
    }

    private Segment oldestSegment() {
        return sealed.isEmpty() ? active : sealed.firstEntry().getValue();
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
