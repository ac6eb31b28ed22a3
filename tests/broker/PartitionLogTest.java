package broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import broker.api.Batch;
import broker.api.BrokerException;
import broker.api.BrokerStatus;
import broker.api.CoreLimits;
import broker.api.FatalException;
import broker.api.KafkaBatch;
import broker.api.LogRecord;
import broker.api.TimedOffset;
import broker.api.TopicSettings;
import broker.storage.Disk;
import broker.storage.PartitionLog;
import broker.storage.PartitionLog.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The segment files of one replica: reading, retention, crashes and damage. */
class PartitionLogTest {
    private static final long KEEP_ALL = Long.MAX_VALUE;

    @TempDir
    Path directory;

    private List<Segment> checkpoint = List.of();
    private long trimOffset;

    @Test
    void everyRangeReadsBackAcrossBatchesAndSegmentsAndAfterARestart() throws Exception {
        var random = new Random(1);
        var expected = new ArrayList<LogRecord>();
        try (var log = open()) {
            for (int i = 1; i <= 120; i++) {
                var records = new ArrayList<LogRecord>();
                for (int count = 1 + random.nextInt(5); count > 0; count--) {
                    String key = random.nextBoolean() ? null : "ключ" + i;
                    records.add(new LogRecord(key, "é".repeat(random.nextInt(400))));
                }
                assertEquals(expected.size(), log.append(KafkaBatch.of(records, 0)));
                expected.addAll(records);
                if (i % 20 == 0) {
                    seal(log, KEEP_ALL);
                }
                assertRandomRead(log, expected, random);
            }
        }
        try (var log = open()) {
            for (int i = 0; i < 100; i++) {
                assertRandomRead(log, expected, random);
            }
            assertEquals(List.of(), log.read(expected.size(), 10).records());
            assertEquals(List.of(), log.read(Long.MAX_VALUE, Integer.MAX_VALUE).records());
        }
    }

    private static void assertRandomRead(PartitionLog log, List<LogRecord> expected, Random random) throws Exception {
        int offset = random.nextInt(expected.size());
        int max = 1 + random.nextInt(100);
        assertEquals(
                expected.subList(offset, Math.min(expected.size(), offset + max)),
                log.read(offset, max).records());
    }

    @Test
    void aSearchByTimeFindsTheFirstLateEnoughRecordThatRetentionHasKept() throws Exception {
        try (var log = open()) {
            for (long timestamp : List.of(90L, 30L, 10L, 50L)) {
                log.append(KafkaBatch.of(List.of(record("x".repeat(914))), timestamp));
                seal(log, 3000);
            }
            assertEquals(Optional.of(new TimedOffset(1, 30)), log.firstSince(10));
        }
        try (var log = open()) {
            assertEquals(Optional.of(new TimedOffset(3, 50)), log.firstSince(31));
            assertEquals(Optional.empty(), log.firstSince(51));
        }
    }

    @Test
    void aFetchReturnsWholeBatchesAndAtLeastOne() throws Exception {
        try (var log = open()) {
            KafkaBatch pair = KafkaBatch.of(List.of(record("a"), record("b")), 0);
            for (int i = 0; i < 4; i++) {
                log.append(pair);
                seal(log, KEEP_ALL);
            }
            assertEquals(ByteBuffer.wrap(pair.startingAt(2)), log.fetch(3, 1).batches());
            assertEquals(
                    2 * pair.size(), log.fetch(0, 3 * pair.size() - 1).batches().remaining());
        }
    }

    @Test
    void aReadStopsAtTheSizeLimit() throws Exception {
        try (var log = open()) {
            for (int i = 0; i < 3; i++) {
                log.append(batch("x".repeat(CoreLimits.MAX_READ_BYTES / 2)));
            }
            assertEquals(2, log.read(0, 100).records().size());
        }
    }

    @Test
    void retentionDeletesWholeSegmentsButKeepsAtLeastItsSize() throws Exception {
        try (var log = open()) {
            for (int i = 0; i < 5; i++) {
                log.append(batch("x".repeat(914))); // 1000 bytes with the frame
                seal(log, 2500);
            }
            assertEquals(new BrokerStatus.Replica(2, 5, 3000), log.status());
            assertEquals(4, Disk.list(directory).size(), "three sealed segments and the active one");
            var refusal = assertThrows(BrokerException.class, () -> log.read(1, 1));
            assertEquals("Retention has deleted offset 1. The oldest offset is now 2.", refusal.getMessage());
        }
    }

    @Test
    void aTornActiveSegmentIsDiscardedForTheRaftLogToRebuild() throws Exception {
        try (var log = open()) {
            log.append(batch("sealed"));
            seal(log, KEEP_ALL);
            log.append(batch("torn"));
        }
        Path active = Disk.list(directory).getLast();
        Files.write(active, Arrays.copyOf(Files.readAllBytes(active), 11));
        try (var log = open()) {
            assertEquals(1, log.append(batch("replayed")));
            assertEquals(
                    List.of(record("sealed"), record("replayed")),
                    log.read(0, 10).records());
        }
    }

    @Test
    void aFailedCheckpointDeletesNothing() throws Exception {
        try (var log = open()) {
            log.append(batch("old"));
            seal(log, 1);
            log.append(batch("new"));
            assertThrows(
                    IOException.class,
                    () -> log.seal(1, _ -> {
                        throw new IOException("No space left on device");
                    }));
        }
        try (var log = open()) {
            assertEquals(List.of(record("old")), log.read(0, 10).records());
        }
    }

    @Test
    void everyChangedOrMissingByteOfASealedSegmentIsReported() throws Exception {
        try (var log = open()) {
            log.append(batch("a"));
            log.append(batch("b"));
            seal(log, KEEP_ALL);
        }
        Path sealed = Disk.list(directory).getFirst();
        byte[] original = Files.readAllBytes(sealed);
        for (int i = 0; i < original.length; i++) {
            byte[] changed = original.clone();
            changed[i] ^= 0x40;
            Files.write(sealed, changed);
            assertDamaged(sealed);
            Files.write(sealed, Arrays.copyOf(original, i));
            assertDamaged(sealed);
        }
        Files.delete(sealed);
        assertDamaged(sealed);
    }

    @Test
    void aLostCheckpointIsReportedAndDeletesNothing() throws Exception {
        try (var log = open()) {
            log.append(batch("a"));
            seal(log, KEEP_ALL);
        }
        List<Path> files = Disk.list(directory);
        checkpoint = List.of();
        assertDamaged(files.getLast());
        assertEquals(files, Disk.list(directory));
    }

    @Test
    void aTrimHidesRecordsAndDeletesTheSegmentsThatHaveNoOthers() throws Exception {
        try (var log = open()) {
            log.append(KafkaBatch.of(List.of(record("a"), record("b")), 5));
            log.trim(1);
            seal(log, KEEP_ALL);
        }
        try (var log = open()) {
            assertThrows(BrokerException.class, () -> log.read(0, 1));
            assertEquals(List.of(record("b")), log.read(1, 9).records());
            assertEquals(Optional.of(new TimedOffset(1, 5)), log.newest());
            log.trim(2);
            seal(log, KEEP_ALL);
            assertEquals(1, Disk.list(directory).size(), "only the active segment");
        }
        try (var log = open()) {
            assertEquals(new BrokerStatus.Replica(2, 2, 0), log.status());
            assertEquals(2, log.append(batch("c")));
        }
    }

    @Test
    void retentionByTimeSealsAnOldSegmentAndDropsItOnceAllItsRecordsAreOld() throws Exception {
        TopicSettings settings = TopicSettings.DEFAULT.withRetentionMillis(OptionalLong.of(100));
        try (var log = open()) {
            log.append(KafkaBatch.of(List.of(record("a")), 10));
            log.append(KafkaBatch.of(List.of(record("b")), 50));
            assertEquals(OptionalLong.empty(), log.dueTrim(settings, 110));
            assertEquals(OptionalLong.of(0), log.dueTrim(settings, 111));
            seal(log, KEEP_ALL);
            log.append(KafkaBatch.of(List.of(record("c")), 140));

            assertEquals(OptionalLong.empty(), log.dueTrim(settings, 150));
            assertEquals(OptionalLong.of(2), log.dueTrim(settings, 151));
            assertEquals(OptionalLong.of(3), log.dueTrim(settings, 241));
            assertEquals(OptionalLong.empty(), log.dueTrim(TopicSettings.DEFAULT, 241));
            assertEquals(OptionalLong.of(0), log.dueTrim(settings.withRetentionBytes(1), 150));
        }
    }

    @Test
    void aSegmentWithAFutureTimestampIsAsOldAsItsFile() throws IOException {
        TopicSettings settings = TopicSettings.DEFAULT.withRetentionMillis(OptionalLong.of(100));
        try (var log = open()) {
            log.append(KafkaBatch.of(List.of(record("a")), 1_000_000));
            seal(log, KEEP_ALL);
            Files.setLastModifiedTime(log.pathOf(checkpoint.getFirst()), FileTime.fromMillis(2_000));

            assertEquals(OptionalLong.empty(), log.dueTrim(settings, 2_100));
            assertEquals(OptionalLong.of(1), log.dueTrim(settings, 2_101));
        }
    }

    private void assertDamaged(Path file) {
        String message = assertThrows(FatalException.class, this::open).getMessage();
        assertTrue(message.startsWith("The data directory is damaged: " + file), message);
    }

    private PartitionLog open() throws IOException {
        return new PartitionLog(directory, checkpoint, trimOffset);
    }

    private void seal(PartitionLog log, long retentionBytes) throws IOException {
        log.seal(retentionBytes, segments -> {
            checkpoint = segments;
            trimOffset = log.trimOffset();
        });
    }

    private static Batch batch(String value) {
        return KafkaBatch.of(List.of(record(value)), 0);
    }

    private static LogRecord record(String value) {
        return new LogRecord(null, value);
    }
}
