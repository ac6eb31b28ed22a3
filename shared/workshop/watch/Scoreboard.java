package workshop.watch;

import bench.check.Plan;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import score.Change;
import score.Figure;
import score.Row;
import score.Scores;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import workshop.exercise.Exercise;

/**
 * The measured figures of a stage's reference solution, and of its record.
 *
 * @param best the correct variant that sends the fewest server messages, if it beats the reference solution
 */
record Scoreboard(Row reference, Optional<Row> best) {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** Returns nothing unless the course has figures from the very runs and seeds that judge this exercise. */
    static Optional<Scoreboard> of(Exercise exercise, Path course) {
        if (!exercise.options().isEmpty()) {
            return Optional.empty();
        }
        Path file = course.resolve("docs/measured/score/" + exercise.stage().id() + ".json");
        try {
            Scores scores = MAPPER.readValue(file, Scores.class);
            return scores.seeds() == Plan.MEASURED_SEEDS
                    ? Optional.of(of(scores.stages().getFirst().rows()))
                    : Optional.empty();
        } catch (JacksonException e) {
            return Optional.empty(); // The learner's own figures are still worth showing.
        }
    }

    private static Scoreboard of(List<Row> rows) {
        Row reference = rows.getFirst();
        Optional<Row> best = rows.stream()
                .filter(row -> row.isRight() && Change.improves(Figure.SERVERS, reference.samples(), row.samples()))
                .min(Comparator.comparingDouble(
                        row -> row.cost().serverMsgsPerOp().mean()));
        return new Scoreboard(reference, best);
    }
}
