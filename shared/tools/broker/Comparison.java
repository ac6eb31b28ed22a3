package tools.broker;

import static bench.support.Grid.number;

import bench.support.Grid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import tools.broker.Load.Throughput;
import tools.measure.kit.Samples;

/** The throughput of our broker and of Apache Kafka under the same load, over several runs. */
public final class Comparison {
    /** What is measured. */
    public enum Contender {
        OURS("Stage 7"),
        OURS_OVER_HTTP("Stage 7, HTTP"),
        /** Stage 7 at another commit. */
        BASELINE("Baseline, HTTP"),
        /** With an fsync for each write, which is the like-for-like comparison. */
        KAFKA("Kafka"),
        /** With Kafka's default, which leaves flushing to the operating system. */
        KAFKA_WITHOUT_FSYNC("Kafka, no fsync");

        private final String label;

        Contender(String label) {
            this.label = label;
        }

        @Override
        public String toString() {
            return label;
        }
    }

    private final Load load;
    private final String kafkaVersion;
    private final Map<Contender, List<List<Throughput>>> runs = new EnumMap<>(Contender.class);

    public Comparison(Load load, String kafkaVersion) {
        this.load = load;
        this.kafkaVersion = kafkaVersion;
    }

    /** Adds one run, which has a result for each warm-up. */
    public void add(Contender contender, List<Throughput> run) {
        runs.computeIfAbsent(contender, _ -> new ArrayList<>()).add(run);
    }

    public Report report() {
        int count = runs.get(Contender.OURS).size();
        String title = (count == 1 ? "One run" : "Medians of " + count + " runs") + ", measured for "
                + load.measured().toSeconds() + " s after each warm-up, with " + load.producers()
                + " batches in flight. Kafka " + kafkaVersion + ", " + Report.machine() + ".";
        var rows = new ArrayList<List<String>>();
        for (int warmUp = 0; warmUp < load.warmUps().size(); warmUp++) {
            for (Contender contender : runs.keySet()) {
                rows.add(row(contender, warmUp));
            }
        }
        var header = List.of("Brokers", "Warm-up (s)", "Records/s", "Range", "Ratio", "p50 (ms)", "p99 (ms)");
        return new Report(new Grid(title, header, rows), figures());
    }

    private List<String> row(Contender contender, int warmUp) {
        Samples rates = samples(contender, warmUp, Throughput::recordsPerSecond);
        Samples p50 = samples(contender, warmUp, run -> run.latency().p50());
        Samples p99 = samples(contender, warmUp, run -> run.latency().p99());
        return List.of(
                contender.toString(),
                String.valueOf(load.warmUps().get(warmUp).toSeconds()),
                number("%,.0f", rates.median()),
                number("%,.0f to %,.0f", rates.min(), rates.max()),
                number("%.2f", ratio(contender, Contender.KAFKA, warmUp)),
                number("%.1f", p50.median()),
                number("%.1f", p99.median()));
    }

    private Map<String, String> figures() {
        int shortest = load.warmUps().indexOf(Collections.min(load.warmUps()));
        int longest = load.warmUps().indexOf(Collections.max(load.warmUps()));
        var figures = new HashMap<String, String>();
        figures.put("throughput-percent", percent(Contender.OURS, Contender.KAFKA, longest));
        figures.put("throughput-percent-early", percent(Contender.OURS, Contender.KAFKA, shortest));
        if (runs.containsKey(Contender.KAFKA_WITHOUT_FSYNC)) {
            figures.put("throughput-percent-no-fsync", percent(Contender.OURS, Contender.KAFKA_WITHOUT_FSYNC, longest));
        }
        if (runs.containsKey(Contender.BASELINE)) {
            figures.put(
                    "throughput-percent-of-baseline", percent(Contender.OURS_OVER_HTTP, Contender.BASELINE, longest));
        }
        return figures;
    }

    private String percent(Contender contender, Contender other, int warmUp) {
        return number("%.0f", 100 * ratio(contender, other, warmUp));
    }

    private double ratio(Contender contender, Contender other, int warmUp) {
        return samples(contender, warmUp, Throughput::recordsPerSecond).median()
                / samples(other, warmUp, Throughput::recordsPerSecond).median();
    }

    private Samples samples(Contender contender, int warmUp, ToDoubleFunction<Throughput> figure) {
        return Samples.of(runs.get(contender), run -> figure.applyAsDouble(run.get(warmUp)));
    }
}
