package bench.check;

import bench.checker.Anomaly;
import bench.explain.Investigation.Found;
import bench.explain.Obstacles;
import bench.explain.limits.MissedLimit;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Verdict;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The runs of a check, and their verdict.
 *
 * @param series the runs of each main {@link RunSeries} by seed, and then the findings of the others.
 *     Costs are measured on the first.
 * @param remarks what a pass must say about the machine's load
 * @param isInterrupted whether the check was stopped early. It may then have no runs at all.
 * @param explanation is present only if {@link Explanations#of} has found one
 */
public record CheckResult(
        CheckRequest request,
        List<List<Run>> series,
        Reach reach,
        List<String> remarks,
        Duration elapsed,
        boolean isInterrupted,
        Optional<Found> explanation) {
    /** Why an interrupted check is vacuous. */
    public static final String INTERRUPTED = "the check was interrupted before it had made all its runs";

    /**
     * Among the failures of one seed, nondeterminism comes first, because then no other run can be trusted. After that
     * come those that can be explained, and a wrong result before a missed limit.
     */
    private static final Comparator<Run> MOST_INSTRUCTIVE = Comparator.comparingLong(Run::seed)
            .thenComparing(run -> !run.outcome().failsFor(Simulation.NOT_DETERMINISTIC))
            .thenComparing(run -> Obstacles.of(run.outcome()).isPresent())
            .thenComparing(run -> MissedLimit.isLimit(run.outcome().gravest().type()));

    /**
     * A check fails if any run fails. It is vacuous if it was interrupted, if every run of some series is vacuous, or
     * if any is undecided.
     */
    public Verdict verdict() {
        return series.stream()
                .map(CheckResult::verdictOf)
                .reduce(isInterrupted ? Verdict.VACUOUS : Verdict.PASS, Verdict::and);
    }

    /** Whether the check is vacuous because it was interrupted before any run failed. */
    public boolean isCutShort() {
        return isInterrupted && verdict() == Verdict.VACUOUS;
    }

    /** Returns the verdict on one series. */
    public static Verdict verdictOf(List<Run> runs) {
        if (runs.stream().anyMatch(Run::failed)) {
            return Verdict.FAIL;
        }
        return runs.stream().noneMatch(Run::isUndecided)
                        && runs.stream().anyMatch(run -> run.outcome().verdict() == Verdict.PASS)
                ? Verdict.PASS
                : Verdict.VACUOUS;
    }

    public Stream<Run> runs() {
        return series.stream().flatMap(List::stream);
    }

    public Stream<Outcome> outcomes() {
        return runs().map(Run::outcome);
    }

    /** Returns the outcomes that costs are measured on. */
    public List<Outcome> measured() {
        return series.stream().limit(1).flatMap(List::stream).map(Run::outcome).toList();
    }

    public List<Anomaly> anomalies() {
        return outcomes().flatMap(outcome -> outcome.anomalies().stream()).toList();
    }

    /** Returns the failing run to explain. */
    public Optional<Run> firstFailure() {
        return runs().filter(Run::failed).min(MOST_INSTRUCTIVE);
    }

    /** Returns the run that stands for the check: a failure, or else one that load left undecided, or the first. */
    public Optional<Run> decisiveRun() {
        return firstFailure().or(() -> runs().min(Comparator.comparing(run -> !run.wasCrowdedOut())));
    }

    /** Returns the first run of a series that proved nothing. */
    public Optional<Run> firstOfVacuousSeries() {
        return series.stream()
                .filter(runs -> verdictOf(runs) == Verdict.VACUOUS)
                .flatMap(List::stream)
                .min(Comparator.comparing(run -> !run.isUndecided()));
    }

    /** Returns the shrunk failure if there is an explanation, and otherwise the first failure. */
    public Optional<Failure> smallestFailure() {
        return explanation.map(Found::failure).or(() -> firstFailure().map(Run::asFailure));
    }

    /** Returns why the first failure cannot be explained, if that is so. */
    public Optional<String> obstacle() {
        return firstFailure().flatMap(run -> Obstacles.of(run.outcome()));
    }

    /** Returns the command that repeats a run. */
    public String replay(Run run) {
        return request.subject().replay().apply(run);
    }

    /** Returns this result with another outcome for one of its runs. */
    public CheckResult replacing(Run replaced, Outcome outcome) {
        List<List<Run>> amended = series.stream()
                .map(runs -> runs.stream()
                        .map(run -> run == replaced ? run.with(outcome) : run)
                        .toList())
                .toList();
        return new CheckResult(request, amended, reach, remarks, elapsed, isInterrupted, explanation);
    }
}
