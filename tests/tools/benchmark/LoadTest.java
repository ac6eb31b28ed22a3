package tools.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.Quantiles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import tools.benchmark.Comparison.Contender;
import tools.benchmark.Load.Throughput;

/** The benchmark counts what it says it counts. */
class LoadTest {
    private static final Load LOAD = new Load(1, List.of(Duration.ZERO, Duration.ofSeconds(1)), Duration.ofSeconds(2));

    private final AtomicLong nanos = new AtomicLong();

    /** In simulated time, a batch takes 100 ms during the first second, and 10 ms after that. */
    private class WarmingService implements LogService {
        private long records;

        void append(List<String> values) throws IOException {
            assertTrue(values.stream().allMatch(value -> value.matches("[a-z]{100}")));
            boolean isCold = nanos.get() < Duration.ofSeconds(1).toNanos();
            nanos.addAndGet(Duration.ofMillis(isCold ? 100 : 10).toNanos());
            records += values.size();
        }

        @Override
        public Producer producer(int partition) {
            return this::append;
        }

        @Override
        public long storedRecords() {
            return records;
        }

        @Override
        public void close() {}
    }

    @Test
    void eachWarmUpIsStoredButNotMeasured() throws Exception {
        List<Throughput> results = LOAD.run(new WarmingService(), nanos::get);
        assertEquals(5_500, results.getFirst().recordsPerSecond());
        assertEquals(new Throughput(10_000, new Quantiles(10, 10, 10, 10, 10), 21_000), results.getLast());
    }

    @Test
    void aMissingRecordFailsTheBenchmark() {
        var lossy = new WarmingService() {
            @Override
            public long storedRecords() {
                return super.storedRecords() - 1;
            }
        };
        var failure = assertThrows(IOException.class, () -> LOAD.run(lossy, nanos::get));
        assertEquals("the brokers acknowledged 21000 records, but hold 20999", failure.getMessage());
    }

    @Test
    void aFailedBatchFailsTheBenchmark() {
        var broken = new WarmingService() {
            @Override
            void append(List<String> values) throws IOException {
                throw new IOException("the disk is full");
            }
        };
        var failure = assertThrows(IOException.class, () -> LOAD.run(broken, nanos::get));
        assertEquals("a batch failed: the disk is full", failure.getMessage());
    }

    @Test
    void ratiosCompareMediansWithKafkaWithFsync() {
        var comparison = new Comparison(LOAD, "4");
        for (int ours : List.of(1900, 1400, 1500)) {
            comparison.add(Contender.OURS, run(500, ours));
            comparison.add(Contender.OURS_OVER_HTTP, run(400, 800));
            comparison.add(Contender.BASELINE, run(600, 1000));
            comparison.add(Contender.KAFKA, run(1000, 2000));
            comparison.add(Contender.KAFKA_WITHOUT_FSYNC, run(5000, 6000));
        }
        String text = comparison.report().toAsciiDoc();
        assertTrue(text.startsWith("""
            :throughput-percent: 75
            :throughput-percent-early: 50
            :throughput-percent-no-fsync: 25
            :throughput-percent-of-baseline: 80
            """), text);
        assertTrue(text.contains("|Stage 7 |1 |1,500 |1,400 to 1,900 |0.75 |2.0 |4.0\n"), text);
    }

    private static List<Throughput> run(double earlyRate, double lateRate) {
        var latency = new Quantiles(1, 2, 3, 4, 5);
        return List.of(new Throughput(earlyRate, latency, 0), new Throughput(lateRate, latency, 0));
    }
}
