package score;

import bench.checker.Anomaly;
import bench.checker.Findings;
import bench.run.Outcome;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The figures of one node in each seed of one run. All nodes get the same seeds, in the same order. */
public final class Samples {
    public static final Samples NONE = new Samples(Map.of());

    /** Fewer seeds say too little about their own standard error. */
    private static final int SEEDS_FOR_ROUNDING = 10;

    /** A chapter's reader needs no more digits of any figure. */
    private static final MathContext THREE_DIGITS = new MathContext(3);

    /** Each of these anomalies counts values, and no value counts for both. */
    private static final Set<String> MISSING_VALUES = Set.of("lost", "diverged");

    private final Map<String, List<Double>> byKey = new TreeMap<>();

    /** @param byKey the values of each figure, by its {@link Figure#key} */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Samples(Map<String, List<Double>> byKey) {
        byKey.forEach((key, values) -> this.byKey.put(key, List.copyOf(values)));
    }

    public static Samples of(List<Outcome> seeds) {
        return NONE.followedBy(seeds);
    }

    Samples followedBy(List<Outcome> seeds) {
        var all = new TreeMap<>(byKey);
        all.replaceAll((_, values) -> new ArrayList<>(values));
        for (Outcome seed : seeds) {
            figuresOf(seed)
                    .forEach((figure, value) -> all.computeIfAbsent(figure.key(), _ -> new ArrayList<>())
                            .add(value));
        }
        return new Samples(all);
    }

    private static Map<Figure, Double> figuresOf(Outcome seed) {
        Outcome.Stats stats = seed.stats();
        double operations = Math.max(1, stats.invocations());
        var figures = new EnumMap<Figure, Double>(Figure.class);
        figures.put(Figure.SERVERS, stats.serverMessages() / operations);
        figures.put(Figure.ALL, stats.allMessages() / operations);
        figures.put(Figure.BYTES, stats.serverBytes() / operations);
        figures.put(Figure.BUSIEST, stats.busiestNodeMessages() / operations);
        figures.put(Figure.WAIT, stats.waitedNanos() / 1e6 / Math.max(1, stats.oks()));
        figures.put(Figure.OK, 100 * (stats.oks() / operations));
        figures.put(Figure.OPS, (double) stats.invocations());
        Findings findings = seed.opinion().findings();
        if (findings.stableLatencyMillis() != null) {
            figures.put(Figure.P50, findings.stableLatencyMillis().p50());
            figures.put(Figure.P95, findings.stableLatencyMillis().p95());
            figures.put(Figure.MAX, findings.stableLatencyMillis().max());
            figures.put(Figure.MISSING, missingValues(findings));
        }
        if (findings.worstLagMillis() != null) {
            figures.put(Figure.LAG, findings.worstLagMillis());
            findings.anomalies().stream()
                    .filter(anomaly -> anomaly.type().equals("diverged"))
                    .forEach(anomaly -> figures.put(Figure.DIVERGED, (double) anomaly.count()));
        }
        return figures;
    }

    private static double missingValues(Findings findings) {
        return findings.anomalies().stream()
                .filter(anomaly -> MISSING_VALUES.contains(anomaly.type()))
                .mapToLong(Anomaly::count)
                .sum();
    }

    @JsonValue
    public Map<String, List<Double>> byKey() {
        return Collections.unmodifiableMap(byKey);
    }

    public int seeds() {
        return byKey.values().stream().mapToInt(List::size).max().orElse(0);
    }

    /** Returns the samples of at most this many seeds. */
    public Samples first(int seeds) {
        var first = new TreeMap<>(byKey);
        first.replaceAll((_, values) -> values.stream().limit(seeds).toList());
        return new Samples(first);
    }

    List<Double> values(Figure figure) {
        return byKey.getOrDefault(figure.key(), List.of());
    }

    /** Whether every seed has a meaningful value of this figure. Otherwise it cannot be compared. */
    boolean isComplete(Figure figure) {
        return seeds() > 0 && values(figure).size() == seeds() && figure.isKnownIn(figures());
    }

    DoubleSummaryStatistics summary(Figure figure) {
        return values(figure).stream().mapToDouble(Double::doubleValue).summaryStatistics();
    }

    /** Drops the digits of a figure's cell that lie below its standard error, but keeps at least two. */
    public String withoutNoise(Figure figure, String cell) {
        List<Double> values = values(figure);
        if (cell.isEmpty()
                || figure.isMaximum()
                || !figure.isKnownIn(figures())
                || values.size() < SEEDS_FOR_ROUNDING
                || Evidence.standardError(values) == 0) {
            return cell;
        }
        double mean = Evidence.mean(values);
        int decimals = (int) -Math.floor(Math.log10(Math.min(Evidence.standardError(values), mean / 10)));
        return decimals >= new BigDecimal(cell).scale()
                ? cell
                : BigDecimal.valueOf(mean)
                        .setScale(decimals, RoundingMode.HALF_UP)
                        .toPlainString();
    }

    /** Returns a figure as a chapter prints it, or an empty string if it was not measured. */
    public String shown(Figure figure) {
        Map<Figure, Double> figures = figures();
        String cell = withoutNoise(figure, figure.cell(figures));
        if (cell.isEmpty() || !figure.isKnownIn(figures)) {
            return cell;
        }
        var number = new BigDecimal(cell);
        return number.signum() == 0 ? "0" : number.round(THREE_DIGITS).toPlainString();
    }

    /** Returns the mean number of operations that succeeded. */
    double successes() {
        List<Double> operations = values(Figure.OPS);
        List<Double> percent = values(Figure.OK);
        return IntStream.range(0, Math.min(operations.size(), percent.size()))
                .mapToLong(i -> Math.round(operations.get(i) * percent.get(i) / 100))
                .average()
                .orElse(0);
    }

    /** Returns each figure over all seeds, as tables show it. */
    public Map<Figure, Double> figures() {
        Map<Figure, Double> figures = Cost.of(this).figures();
        figures.keySet().removeIf(figure -> values(figure).isEmpty());
        return figures;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Samples samples && byKey.equals(samples.byKey);
    }

    @Override
    public int hashCode() {
        return byKey.hashCode();
    }
}
