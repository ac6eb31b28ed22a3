package tools.broker;

import bench.checker.Quantiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * A closed-loop load: each producer sends its next batch as soon as the previous one is acknowledged.
 *
 * @param producers the number of producers, and so of batches in flight
 * @param warmUps the load runs without a break, and a measurement begins after each of these times
 * @param measured how long each measurement lasts
 */
public record Load(int producers, List<Duration> warmUps, Duration measured) {
    public static final int RECORD_BYTES = 100;
    public static final int BATCH_RECORDS = 100;

    private static final double NANOS_PER_MILLI = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;

    /**
     * The outcome of one measurement.
     *
     * @param latency from sending a batch to its acknowledgement, in milliseconds
     * @param records all acknowledged records, including those of the warm-up
     */
    public record Throughput(double recordsPerSecond, Quantiles latency, long records) {}

    /** One acknowledged batch. Its times count from the start of the load. */
    private record Sample(long sentNanos, long acknowledgedNanos) {}

    public Duration length() {
        return Collections.max(warmUps).plus(measured);
    }

    /**
     * Runs the load, and then checks that the service holds exactly the records that it acknowledged.
     *
     * @param clock returns the time in nanoseconds
     * @return one result for each warm-up
     * @throws IOException if a batch fails, if none completes during the measurement, or if the counts differ
     */
    public List<Throughput> run(LogService service, LongSupplier clock) throws IOException, InterruptedException {
        List<Sample> samples = runProducers(service, clock);
        long acknowledged = (long) BATCH_RECORDS * samples.size();
        long stored = service.storedRecords();
        if (stored != acknowledged) {
            throw new IOException("the brokers acknowledged " + acknowledged + " records, but hold " + stored);
        }
        var results = new ArrayList<Throughput>();
        for (Duration warmUp : warmUps) {
            results.add(measure(samples, warmUp, stored));
        }
        return results;
    }

    /** A batch counts if its acknowledgement arrives during the measurement. */
    private Throughput measure(List<Sample> samples, Duration warmUp, long stored) throws IOException {
        long begin = warmUp.toNanos();
        long end = begin + measured.toNanos();
        double[] latencies = samples.stream()
                .filter(sample -> begin < sample.acknowledgedNanos() && sample.acknowledgedNanos() <= end)
                .mapToDouble(sample -> (sample.acknowledgedNanos() - sample.sentNanos()) / NANOS_PER_MILLI)
                .toArray();
        if (latencies.length == 0) {
            throw new IOException("no batch was acknowledged during the measurement; raise --seconds");
        }
        double seconds = measured.toNanos() / NANOS_PER_SECOND;
        return new Throughput((double) BATCH_RECORDS * latencies.length / seconds, Quantiles.of(latencies), stored);
    }

    private List<Sample> runProducers(LogService service, LongSupplier clock) throws IOException, InterruptedException {
        var connected = new ArrayList<LogService.Producer>();
        for (int i = 0; i < producers; i++) {
            connected.add(service.producer(i % LogService.PARTITIONS));
        }
        List<String> batch = batch();
        long start = clock.getAsLong();
        ExecutorService threads = Executors.newFixedThreadPool(producers);
        try {
            var finished = new ExecutorCompletionService<List<Sample>>(threads);
            for (LogService.Producer producer : connected) {
                finished.submit(() -> produce(producer, batch, () -> clock.getAsLong() - start));
            }
            var samples = new ArrayList<Sample>();
            for (int i = 0; i < producers; i++) {
                samples.addAll(finished.take().get());
            }
            return samples;
        } catch (ExecutionException e) {
            throw new IOException("a batch failed: " + e.getCause().getMessage(), e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    private List<Sample> produce(LogService.Producer producer, List<String> batch, LongSupplier elapsed)
            throws IOException, InterruptedException {
        long end = length().toNanos();
        var samples = new ArrayList<Sample>();
        long sent = elapsed.getAsLong();
        while (sent < end) {
            producer.append(batch);
            long acknowledged = elapsed.getAsLong();
            samples.add(new Sample(sent, acknowledged));
            sent = acknowledged;
        }
        return samples;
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
