package score;

import bench.check.RunLimit;
import bench.checker.Anomaly;
import bench.checker.Symptom;
import bench.explain.Obstacles;
import bench.run.Outcome;
import bench.run.Trial;
import bench.support.Spelling;
import bench.support.UserError;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The worst value that a figure may have in a run: a maximum for a cost, and a minimum for successes. */
public record Limit(Figure figure, double value) implements RunLimit {
    /** @throws UserError if there is no such figure, or if it cannot have this value */
    public static Limit of(String key, double value) {
        List<String> keys = Stream.of(Figure.values()).map(Figure::key).toList();
        if (!keys.contains(key)) {
            throw new UserError("there is no figure \"" + key + "\"." + Spelling.hint(key, keys) + " The figures are "
                    + String.join(", ", keys) + ".");
        }
        Figure figure = Figure.values()[keys.indexOf(key)];
        boolean isPercentage = figure == Figure.OK;
        if (!Double.isFinite(value) || value < 0 || (isPercentage && value > 100)) {
            throw new UserError("the limit on " + key + " is " + value + ". Use a number from 0 "
                    + (isPercentage ? "to 100." : "up."));
        }
        return new Limit(figure, value);
    }

    /** @throws UserError if the trial's workload does not have the figure */
    public Limit requireMeasuredIn(Trial trial) {
        String workload = trial.options().workload();
        String needed = switch (figure) {
            case P50, P95, MAX, MISSING -> "broadcast";
            case LAG, DIVERGED -> "kafka";
            default -> workload;
        };
        if (!needed.equals(workload)) {
            throw new UserError(
                    "a limit on %s needs the %s workload, but this is %s. To limit the time until a reply, use %s."
                            .formatted(figure.key(), needed, workload, Figure.WAIT.key()));
        }
        return this;
    }

    @Override
    public Optional<Anomaly> check(Outcome outcome) {
        return Samples.of(List.of(outcome)).values(figure).stream()
                .filter(measured -> figure.isMoreBetter() ? measured < value : measured > value)
                .map(measured -> figure.label() + " was " + shown(measured) + "; must be " + bound())
                .map(text -> new Symptom.Late().fails(Obstacles.MISSED_LIMIT, text))
                .findFirst();
    }

    /** Rounds away from the limit, so that a near miss does not look like a pass. */
    private String shown(double measured) {
        return plain(
                BigDecimal.valueOf(measured).setScale(3, figure.isMoreBetter() ? RoundingMode.DOWN : RoundingMode.UP));
    }

    @Override
    public String argument() {
        return figure.key() + "=" + plain(BigDecimal.valueOf(value));
    }

    /** Returns words such as "at most 10". */
    public String bound() {
        return (figure.isMoreBetter() ? "at least " : "at most ") + plain(BigDecimal.valueOf(value));
    }

    static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
