package workshop.watch;

import bench.check.Plan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import score.Change;
import score.Figure;
import score.Guarantees;
import score.Row;
import score.Samples;
import score.Scores;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import workshop.exercise.Exercise;

/**
 * The measured figures of a stage's reference solution, and of its record.
 *
 * @param best the correct variant with the guarantees of the reference solution and the fewest server messages, if it
 *     beats that solution
 * @param stronger a correct variant that keeps the guarantees which the reference solution gives up
 */
record Scoreboard(Row reference, Optional<Row> best, Optional<Row> stronger) {
    static final JsonMapper MAPPER = JsonMapper.builder()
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
            return scores.seeds() >= Plan.MEASURED_SEEDS
                    ? Optional.of(of(solutionFirst(scores.stages().getFirst().rows(), exercise)))
                    : Optional.empty();
        } catch (JacksonException e) {
            return Optional.empty(); // The learner's own figures are still worth showing.
        }
    }

    /** A further exercise has a variant as its solution, whose row has the name of its page. */
    private static List<Row> solutionFirst(List<Row> rows, Exercise exercise) {
        return rows.stream()
                .sorted(Comparator.comparing(row -> !row.name().equals(exercise.page())))
                .toList();
    }

    /** @param rows those of a stage, the reference solution first */
    static Scoreboard of(List<Row> rows) {
        Row reference = rows.getFirst();
        Optional<Row> best = rows.stream()
                .filter(row -> row.isRight() && Guarantees.keepsAllOf(reference, row))
                .filter(row -> Change.improves(Figure.SERVERS, reference.samples(), row.samples()))
                .min(Comparator.comparingDouble(
                        row -> row.cost().serverMsgsPerOp().mean()));
        return new Scoreboard(reference, best, Guarantees.strongerThanSolution(rows));
    }

    Scoreboard onFirst(int seeds) {
        return new Scoreboard(
                reference.onFirst(seeds), best.map(row -> row.onFirst(seeds)), stronger.map(row -> row.onFirst(seeds)));
    }

    /** Names the other designs, says what the reference gives up, and whether the learner has beaten them. */
    List<String> notes(Samples learners) {
        var notes = new ArrayList<String>();
        stronger.ifPresent(row -> {
            notes.add(Guarantees.givenUp("The reference", reference, row));
            notes.add("The task allows that. %s avoids it, with %s %s."
                    .formatted(row.name(), Figure.SERVERS.cell(row.cost().figures()), Figure.SERVERS.label()));
        });
        notes.add(standing(learners));
        notes.removeIf(String::isEmpty);
        return notes;
    }

    /** Compares the learner's server messages with those of our cheapest design, by the rule of {@code score}. */
    private String standing(Samples learners) {
        Samples ours = best.orElse(reference).samples();
        String holder = best.map(row -> row.name() + ": " + row.idea()).orElse("the reference");
        if (Change.improves(Figure.SERVERS, ours, learners)) {
            return Guarantees.areShownBy(learners, reference)
                    ? "You have beaten our record for messages, held by " + holder + "."
                    : "Your node sent fewer messages than " + holder + ". A record also needs the guarantees of"
                            + " the reference, which these runs do not show. To measure yours, use score.";
        }
        boolean looksLower = Change.of(Figure.SERVERS, ours, learners)
                .filter(change -> change.after() < change.before())
                .isPresent();
        if (looksLower) {
            return "Your node sent fewer messages than our best design, but these seeds show no clear lead over "
                    + holder + ".";
        }
        return best.isPresent() ? "The record for messages is " + holder + "." : "";
    }
}
