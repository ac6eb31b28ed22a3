package workshop;

import bench.source.Fingerprint;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import score.Change;
import score.Figure;
import score.Goal;
import score.Samples;
import workshop.exercise.Exercise;
import workshop.judge.Judgement;

/**
 * A successful run of the judge on one exercise.
 *
 * @param fingerprint the {@link Fingerprint} of the source that was judged
 * @param figures what the judge measured, by name, such as {@code server_msgs_per_op}
 * @param seeds absent if the progress file has only the figures over all seeds
 * @param terms the options and limits under which an assigned exercise passed
 */
public record Pass(
        String fingerprint,
        Map<String, Double> figures,
        Optional<Seeds> seeds,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> terms) {
    /** @param figures each figure in each seed alone */
    public record Seeds(boolean simulated, Samples figures) {}

    public Pass {
        var finite = new TreeMap<>(figures);
        finite.values().removeIf(value -> !Double.isFinite(value)); // JSON has no NaN
        figures = Collections.unmodifiableMap(finite);
    }

    public Pass(String fingerprint, Map<String, Double> figures) {
        this(fingerprint, figures, Optional.empty(), Optional.empty());
    }

    public static Pass of(String fingerprint, Judgement.Passed passed) {
        var figures = new TreeMap<String, Double>();
        passed.figures().forEach((figure, value) -> figures.put(figure.key(), value));
        return new Pass(
                fingerprint, figures, Optional.of(new Seeds(passed.simulated(), passed.samples())), Optional.empty());
    }

    /** Ties this pass to the exercise's present terms. */
    public Pass under(Exercise exercise) {
        return new Pass(fingerprint, figures, seeds, exercise.terms());
    }

    /** Returns how each figure moved. Figures from the simulator are not compared with those of real processes. */
    public List<Change> changesSince(Pass earlier) {
        boolean ranAlike = seeds.map(Seeds::simulated).equals(earlier.seeds.map(Seeds::simulated));
        return ranAlike && terms.equals(earlier.terms) ? Change.between(earlier.samples(), samples()) : List.of();
    }

    /** Describes each of the exercise's goals that this pass misses. */
    public List<String> missedGoals(Exercise exercise) {
        return Goal.missed(exercise.goals(), seeds.isPresent() ? samples().figures() : storedFigures());
    }

    private Map<Figure, Double> storedFigures() {
        var known = new EnumMap<Figure, Double>(Figure.class);
        for (Figure figure : Figure.values()) {
            if (figures.containsKey(figure.key())) {
                known.put(figure, figures.get(figure.key()));
            }
        }
        return known;
    }

    private Samples samples() {
        return seeds.map(Seeds::figures).orElse(Samples.NONE);
    }
}
