package workshop.watch;

import bench.check.Plan;
import bench.report.Cost;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import workshop.exercise.Exercise;
import workshop.judge.Figure;

/**
 * The measured figures of a stage's reference solution, and of its record.
 *
 * @param best the correct variant that sends the fewest server messages, if it beats the reference solution
 */
record Scoreboard(Entry reference, Optional<Entry> best) {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** One row of the output of {@code score}. The first row is the reference solution. */
    record Entry(String name, String idea, String verdict, String problem, Cost cost) {
        Map<Figure, Double> figures() {
            return Figure.of(cost);
        }

        private boolean isCorrect() {
            return verdict.equals("pass") && problem.isEmpty();
        }

        /** In hundredths, because a difference that the table does not show is not a record. */
        private long roundedMessages() {
            return Math.round(cost.serverMsgsPerOp().mean() * 100);
        }
    }

    private record ScoreFile(int seeds, List<StageScores> stages) {}

    private record StageScores(List<Entry> rows) {}

    /** Returns nothing unless the course has figures from the very runs and seeds that judge this exercise. */
    static Optional<Scoreboard> of(Exercise exercise, Path course) {
        if (!exercise.options().isEmpty()) {
            return Optional.empty();
        }
        Path file = course.resolve("docs/measured/score/" + exercise.stage().id() + ".json");
        try {
            ScoreFile scores = MAPPER.readValue(file, ScoreFile.class);
            return scores.seeds() == Plan.MEASURED_SEEDS
                    ? Optional.of(of(scores.stages().getFirst().rows()))
                    : Optional.empty();
        } catch (JacksonException e) {
            return Optional.empty(); // The learner's own figures are still worth showing.
        }
    }

    private static Scoreboard of(List<Entry> rows) {
        Entry reference = rows.getFirst();
        Optional<Entry> best = rows.stream()
                .filter(row -> row.isCorrect() && row.roundedMessages() < reference.roundedMessages())
                .min(Comparator.comparingLong(Entry::roundedMessages));
        return new Scoreboard(reference, best);
    }
}
