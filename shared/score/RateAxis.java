package score;

import bench.check.Subject;
import bench.run.Limits;
import bench.run.LoadRun;
import bench.run.Trial;
import bench.support.Grid;
import bench.support.UserError;
import bench.workload.Options;
import bench.workload.Options.Pacing;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The rates of an open loop. They rise until the node clearly fails at one, and then close in on the highest that it
 * does sustain.
 */
final class RateAxis implements Sweep.Axis {
    /** The history of a run has every request. */
    private static final double MAX_REQUESTS = 1_000_000;

    /** The limits of a run whose length the user has not given. */
    private static final double MAX_REQUESTS_BY_DEFAULT = MAX_REQUESTS / 4;

    private static final double MAX_SECONDS = 1_000;
    private static final double MAX_REAL_SECONDS = 40;

    /** Each read of these workloads returns all values so far, so the cost of a run grows with the square of its length. */
    private static final Set<String> SET_WORKLOADS = Set.of("broadcast", "g-set");

    private static final double MAX_REQUESTS_OF_SETS = 16_000;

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
        if (done.stream().noneMatch(Sweeps.Row::failsAtRate)) {
            return Sweep.Axis.super.next(steps, done);
        }
        List<Sweeps.Row> sustained = Sweeps.Row.sustainedAmong(done);
        if (sustained.isEmpty()) {
            return Optional.empty();
        }
        double low = sustained.getLast().value().doubleValue();
        double high = done.get(done.indexOf(sustained.getLast()) + 1).value().doubleValue();
        return high <= PRECISION * low
                ? Optional.empty()
                : Optional.of(step(Constant.plain(new BigDecimal(Math.sqrt(low * high), TWO_DIGITS))));
    }

    /** A stage's own partitions would decide the waits, so the run has only the faults that the user asks for. */
    private Sweep.Step step(BigDecimal rate) {
        var arguments = new ArrayList<>(List.of(RunOption.RATE.flag(), rate.toPlainString()));
        Options asked = entrant.trials(arguments).getFirst().options();
        if (asked.partition() && !isGiven("--nemesis")) {
            arguments.addAll(List.of("--nemesis", ""));
        }
        Trial closed = entrant.trials(arguments).getFirst();
        Trial open = closed.task()
                .map(task -> closed.with(task, false))
                .orElse(closed)
                .with(inOpenLoop(closed.options()))
                .with(Limits.NONE);
        requireBearable(open.options());
        return new Sweep.Step(
                rate,
                entrant.optionsWith(arguments),
                new Judged.Request(subject, List.of(open), entrant.options(), false));
    }

    private boolean isGiven(String option) {
        return entrant.options().contains(option);
    }

    private Options inOpenLoop(Options asked) {
        int clientsPerGroup = 2 * asked.nodeCount(); // lin-kv needs whole groups
        int clients = isGiven("--concurrency")
                ? asked.concurrency()
                : Math.ceilDiv(LoadRun.MAX_BACKLOG, clientsPerGroup) * clientsPerGroup;
        boolean hasLength = isGiven(RunOption.TIME_LIMIT.flag());
        return asked.scaledTo(asked.nodeCount(), clients, asked.rate(), hasLength ? asked.timeLimit() : limit(asked))
                .with(hasLength ? Pacing.OPEN_LOOP : Pacing.OPEN_LOOP_UNTIL_STEADY);
    }

    private Duration limit(Options asked) {
        double requests = SET_WORKLOADS.contains(asked.workload()) ? MAX_REQUESTS_OF_SETS : MAX_REQUESTS_BY_DEFAULT;
        double seconds = Math.min(requests / asked.rate(), subject.runsAsProcesses() ? MAX_REAL_SECONDS : MAX_SECONDS);
        return Duration.ofMillis((long) (seconds * 1e3));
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
