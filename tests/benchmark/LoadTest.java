package benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.Quantiles;
import benchmark.Load.Throughput;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The benchmark counts what it says it counts. */
class LoadTest {
    private static final Load LOAD = new Load(1, Duration.ofSeconds(1), Duration.ofSeconds(2));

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
    void theWarmUpIsStoredButNotMeasured() throws Exception {
        assertEquals(
                new Throughput(10_000, new Quantiles(10, 10, 10, 10, 10), 21_000),
                LOAD.run(new WarmingService(), nanos::get));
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
    void ratiosAreRelativeToKafkaWithFsync() {
        var latency = new Quantiles(1, 2, 3, 4, 5);
        var ours = new Throughput(1500, latency, 0);
        var kafka = new Throughput(2000, latency, 0);
        var withoutFsync = new Throughput(6000, latency, 0);
        String text =
                new Comparison(LOAD, ours, "4", kafka, withoutFsync).report().toAsciiDoc();
        assertTrue(text.startsWith(":throughput-percent: 75\n:throughput-percent-no-fsync: 25\n"), text);
        assertTrue(text.contains("|Stage 7 |1,500 |0.75 |2.0 |4.0\n"), text);
    }
}
