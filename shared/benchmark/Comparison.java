package benchmark;

import bench.score.Grid;
import benchmark.Load.Throughput;
import java.util.List;
import java.util.Map;

/**
 * The throughput of our broker and of Apache Kafka under the same load.
 *
 * @param kafka with an fsync for each write, which is the like-for-like comparison
 * @param kafkaWithoutFsync with Kafka's default, which leaves flushing to the operating system
 */
public record Comparison(
        Load load, Throughput ours, String kafkaVersion, Throughput kafka, Throughput kafkaWithoutFsync) {

    public Report report() {
        String title = "One run of " + load.measured().toSeconds() + " s after a warm-up of "
                + load.warmUp().toSeconds() + " s, with " + load.producers() + " batches in flight. Kafka "
                + kafkaVersion + ", " + Report.machine() + ".";
        var table = new Grid(
                title,
                List.of("Brokers", "Records per second", "Ratio", "Median (ms)", "p99 (ms)"),
                List.of(row("Stage 7", ours), row("Kafka", kafka), row("Kafka, no fsync", kafkaWithoutFsync)));
        return new Report(
                table,
                Map.of(
                        "throughput-percent", percentOf(kafka),
                        "throughput-percent-no-fsync", percentOf(kafkaWithoutFsync)));
    }

    private List<String> row(String name, Throughput measured) {
        return List.of(
                name,
                Report.format("%,.0f", measured.recordsPerSecond()),
                Report.format("%.2f", measured.recordsPerSecond() / kafka.recordsPerSecond()),
                Report.format("%.1f", measured.latency().p50()),
                Report.format("%.1f", measured.latency().p99()));
    }

    private String percentOf(Throughput other) {
        return Report.format("%.0f", 100 * ours.recordsPerSecond() / other.recordsPerSecond());
    }
}
