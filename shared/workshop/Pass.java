package workshop;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import workshop.judge.Change;
import workshop.judge.Figure;
import workshop.judge.Judgement;
import workshop.judge.Reading;

/**
 * A successful run of the judge on one exercise.
 *
 * @param fingerprint the {@link Fingerprint} of the source that was judged
 * @param figures what the judge measured, by name, such as {@code server_msgs_per_op}
 * @param seeds absent if the progress file has only the figures over all seeds
 */
public record Pass(String fingerprint, Map<String, Double> figures, Optional<Seeds> seeds) {
    /** @param figures each figure in each seed alone */
    public record Seeds(boolean simulated, Map<String, List<Double>> figures) {}

    public Pass {
        var finite = new TreeMap<>(figures);
        finite.values().removeIf(value -> !Double.isFinite(value)); // JSON has no NaN
        figures = Collections.unmodifiableMap(finite);
    }

    public Pass(String fingerprint, Map<String, Double> figures) {
        this(fingerprint, figures, Optional.empty());
    }

    public static Pass of(String fingerprint, Judgement.Passed passed) {
        var figures = new TreeMap<String, Double>();
        var bySeed = new TreeMap<String, List<Double>>();
        passed.readings().forEach((figure, reading) -> {
            figures.put(figure.key(), reading.value());
            if (reading.bySeed().stream().allMatch(Double::isFinite)) {
                bySeed.put(figure.key(), reading.bySeed());
            }
        });
        return new Pass(fingerprint, figures, Optional.of(new Seeds(passed.simulated(), bySeed)));
    }

    /** Returns how each figure moved. Figures from the simulator are not compared with those of real processes. */
    public List<Change> changesSince(Pass earlier) {
        boolean ranAlike = seeds.map(Seeds::simulated).equals(earlier.seeds.map(Seeds::simulated));
        return ranAlike ? Change.between(earlier.readings(), readings()) : List.of();
    }

    private Map<Figure, Reading> readings() {
        Map<String, List<Double>> bySeed = seeds.map(Seeds::figures).orElse(Map.of());
        var readings = new EnumMap<Figure, Reading>(Figure.class);
        for (Figure figure : Figure.values()) {
            if (figures.containsKey(figure.key()) && bySeed.containsKey(figure.key())) {
                readings.put(figure, new Reading(figures.get(figure.key()), bySeed.get(figure.key())));
            }
        }
        return readings;
    }
}
