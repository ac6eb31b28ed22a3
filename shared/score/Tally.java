package score;

import bench.run.Outcome;
import bench.run.Verdict;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How many seeds a node failed under one fault, of those that were not vacuous.
 *
 * @param example the first failure; null if there is none, and in some older files
 */
public record Tally(
        int failed,
        int seeds,
        int vacuous,
        @JsonInclude(JsonInclude.Include.NON_NULL) Example example) {
    static final Tally NONE = new Tally(0, 0, 0, null);

    /** @param options those with which {@code check} repeats the run */
    public record Example(String anomaly, List<String> options) {
        public Example {
            Objects.requireNonNull(anomaly);
            options = List.copyOf(options);
        }

        static Example of(Outcome failure, List<String> options) {
            Stream<String> seed = Stream.of("--seed", Long.toString(failure.seed()));
            return new Example(
                    failure.gravest().type(),
                    Stream.concat(options.stream(), seed).toList());
        }
    }

    /** A tally may come from a damaged file. */
    public Tally {
        if (failed < 0 || failed > seeds || vacuous < 0) {
            throw new IllegalArgumentException(failed + " of " + seeds + " seeds cannot have failed");
        }
    }

    int tried() {
        return seeds + vacuous;
    }

    /** @param options those of {@code check} that made these runs */
    Tally plus(List<Outcome> outcomes, List<String> options) {
        Optional<Example> first = Optional.ofNullable(example)
                .or(() -> outcomes.stream()
                        .filter(outcome -> outcome.verdict() == Verdict.FAIL)
                        .findFirst()
                        .map(failure -> Example.of(failure, options)));
        int failures = count(outcomes, Verdict.FAIL);
        return new Tally(
                failed + failures,
                seeds + failures + count(outcomes, Verdict.PASS),
                vacuous + count(outcomes, Verdict.VACUOUS),
                first.orElse(null));
    }

    private static int count(List<Outcome> outcomes, Verdict verdict) {
        return (int) outcomes.stream()
                .filter(outcome -> outcome.verdict() == verdict)
                .count();
    }
}
