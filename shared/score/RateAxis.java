package score;

import bench.check.Subject;
import bench.run.Arguments;
import bench.run.Limits;
import bench.run.Trial;
import bench.support.Grid;
import bench.support.UserError;
import bench.workload.Options;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rates of an open loop. They rise until the node does not sustain one, and then close in on the highest that it
 * does sustain.
 */
final class RateAxis implements Sweep.Axis {
    private static final double USUAL_REQUESTS = 10_000;

    /** The history of a run has every request. */
    private static final double MAX_REQUESTS = 1_000_000;

    /** A run must be much longer than a wait, which can be several round trips. */
    private static final double MIN_LENGTH_IN_LATENCIES = 50;

    private static final double MIN_SECONDS = 1;

    /** The search ends when a rate that is not sustained is at most this many times one that is. */
    private static final double PRECISION = 1.3;

    private static final MathContext TWO_DIGITS = new MathContext(2);

    private final Entrant entrant;
    private final Subject subject;
    private final List<Sweep.Step> planned;

    /** @throws UserError if one of the rates is impossible */
    RateAxis(Entrant entrant, Subject subject, List<BigDecimal> rates) {
        this.entrant = entrant;
        this.subject = subject;
        this.planned = rates.stream().map(this::step).toList();
    }

    @Override
    public List<Sweep.Step> steps(NodeBuilder builder, Path folder) {
        return planned;
    }

    @Override
    public Optional<Sweep.Step> next(List<Sweep.Step> steps, List<Sweeps.Row> done) {
        List<Sweeps.Row> sustained =
                done.stream().takeWhile(Sweeps.Row::sustainsRate).toList();
        if (sustained.size() == done.size()) {
            return Sweep.Axis.super.next(steps, done);
        }
        if (sustained.isEmpty()) {
            return Optional.empty();
        }
        double low = sustained.getLast().value().doubleValue();
        double high = done.get(sustained.size()).value().doubleValue();
        return high <= PRECISION * low
                ? Optional.empty()
                : Optional.of(step(Constant.plain(new BigDecimal(Math.sqrt(low * high), TWO_DIGITS))));
    }

    /** A stage's own partitions would decide the waits, so the run has only the faults that the user asks for. */
    private Sweep.Step step(BigDecimal rate) {
        var arguments = new ArrayList<>(List.of(RunOption.RATE.flag(), rate.toPlainString()));
        Options asked = entrant.trials(arguments).getFirst().options();
        int clientsPerGroup = 2 * asked.nodeCount(); // lin-kv needs whole groups
        addUnlessGiven(
                arguments, "--concurrency", String.valueOf(Arguments.MOST_THREADS / clientsPerGroup * clientsPerGroup));
        addUnlessGiven(arguments, RunOption.TIME_LIMIT.flag(), Grid.number("%.3f", seconds(asked)));
        if (asked.partition()) {
            addUnlessGiven(arguments, "--nemesis", "");
        }
        Trial closed = entrant.trials(arguments).getFirst();
        requireBearable(closed.options());
        Trial open = closed.task()
                .map(task -> closed.with(task, false))
                .orElse(closed)
                .with(closed.options().asOpenLoop())
                .with(Limits.NONE);
        return new Sweep.Step(
                rate,
                entrant.optionsWith(arguments),
                new Judged.Request(subject, List.of(open), entrant.options(), false));
    }

    private void addUnlessGiven(List<String> arguments, String option, String value) {
        if (!entrant.options().contains(option)) {
            arguments.addAll(List.of(option, value));
        }
    }

    private static double seconds(Options asked) {
        double usual = Math.min(USUAL_REQUESTS / asked.rate(), asked.timeLimit().toSeconds());
        return Math.max(usual, Math.max(MIN_SECONDS, MIN_LENGTH_IN_LATENCIES * asked.latencyMillis() / 1e3));
    }

    private static void requireBearable(Options run) {
        double seconds = run.timeLimit().toNanos() / 1e9;
        if (run.rate() * seconds > MAX_REQUESTS) {
            throw new UserError(Grid.number(
                    "a rate of %,.0f for %.1f s makes %,.0f requests, but a run can have at most %,.0f. Sweep lower"
                            + " rates, or give a shorter --time-limit.",
                    run.rate(), seconds, run.rate() * seconds, MAX_REQUESTS));
        }
    }
}
