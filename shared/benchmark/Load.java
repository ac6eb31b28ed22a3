package benchmark;

import bench.checker.Quantiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * A closed-loop load: each producer sends its next batch as soon as the previous one is acknowledged.
 *
 * @param producers the number of producers, and so of batches in flight
 * @param warmUp how long the load runs before the measurement begins
 * @param measured how long the measurement lasts
 */
public record Load(int producers, Duration warmUp, Duration measured) {
    public static final int RECORD_BYTES = 100;
    public static final int BATCH_RECORDS = 100;

    private static final double NANOS_PER_MILLI = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;

    /**
     * The outcome of a load.
     *
     * @param latency from sending a batch to its acknowledgement, in milliseconds
     * @param records all acknowledged records, including those of the warm-up
     */
    public record Throughput(double recordsPerSecond, Quantiles latency, long records) {}

    /** What one producer did: the number of all its batches, and the latencies of the measured ones. */
    private record Tally(long batches, double[] latencies) {}

    /**
     * Runs the load, and then checks that the service holds exactly the records that it acknowledged.
     *
     * @param clock returns the time in nanoseconds
     * @throws IOException if a batch fails, if none completes during the measurement, or if the counts differ
     */
    public Throughput run(LogService service, LongSupplier clock) throws IOException, InterruptedException {
        List<Tally> tallies = runProducers(service, clock);
        long acknowledged =
                BATCH_RECORDS * tallies.stream().mapToLong(Tally::batches).sum();
        long stored = service.storedRecords();
        if (stored != acknowledged) {
            throw new IOException("the brokers acknowledged " + acknowledged + " records, but hold " + stored);
        }
        double[] latencies = tallies.stream()
                .flatMapToDouble(tally -> DoubleStream.of(tally.latencies()))
                .toArray();
        if (latencies.length == 0) {
            throw new IOException("no batch was acknowledged during the measurement; raise --seconds");
        }
        double seconds = measured.toNanos() / NANOS_PER_SECOND;
        return new Throughput((double) BATCH_RECORDS * latencies.length / seconds, Quantiles.of(latencies), stored);
    }

    private List<Tally> runProducers(LogService service, LongSupplier clock) throws IOException, InterruptedException {
        var connected = new ArrayList<LogService.Producer>();
        for (int i = 0; i < producers; i++) {
            connected.add(service.producer(i % LogService.PARTITIONS));
        }
        List<String> batch = batch();
        long begin = clock.getAsLong() + warmUp.toNanos();
        ExecutorService threads = Executors.newFixedThreadPool(producers);
        try {
            var finished = new ExecutorCompletionService<Tally>(threads);
            for (LogService.Producer producer : connected) {
                finished.submit(() -> produce(producer, batch, clock, begin));
            }
            var tallies = new ArrayList<Tally>();
            while (tallies.size() < producers) {
                tallies.add(finished.take().get());
            }
            return tallies;
        } catch (ExecutionException e) {
            throw new IOException("a batch failed: " + e.getCause().getMessage(), e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    /** A batch is measured if its acknowledgement arrives between {@code begin} and the end of the measurement. */
    private Tally produce(LogService.Producer producer, List<String> batch, LongSupplier clock, long begin)
            throws IOException, InterruptedException {
        long end = begin + measured.toNanos();
        DoubleStream.Builder latencies = DoubleStream.builder();
        long batches = 0;
        long sent = clock.getAsLong();
        while (sent < end) {
            producer.append(batch);
            batches++;
            long acknowledged = clock.getAsLong();
            if (begin < acknowledged && acknowledged <= end) {
                latencies.add((acknowledged - sent) / NANOS_PER_MILLI);
            }
            sent = acknowledged;
        }
        return new Tally(batches, latencies.build().toArray());
    }

    /** The values are random letters, so each character is one byte and needs no escaping in JSON. */
    private static List<String> batch() {
        var random = new Random(1);
        return Stream.generate(() -> random.ints(RECORD_BYTES, 'a', 'z' + 1).toArray())
                .map(letters -> new String(letters, 0, letters.length))
                .limit(BATCH_RECORDS)
                .toList();
    }
}
