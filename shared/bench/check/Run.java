package bench.check;

import bench.checker.Anomaly;
import bench.checker.AnomalyTrait;
import bench.plan.Phase;
import bench.plan.RunKind;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.RunOptions;
import bench.run.Trial;
import bench.run.Verdict;
import bench.support.Repository;
import bench.workload.AdministeredWorkload;
import bench.workload.MachineWorkload;
import bench.workload.Workload;
import java.util.List;
import java.util.Optional;

/**
 * A finished run.
 *
 * @param isMain whether it belongs to a {@linkplain RunSeries#isMain main series}
 * @param options the options of {@code check} that, with {@code --seed}, replay it
 * @param load is present if the machine was busy
 */
public record Run(
        Phase phase,
        RunKind kind,
        boolean isMain,
        Trial trial,
        RunOptions options,
        Outcome outcome,
        Optional<Load> load) {
    public long seed() {
        return outcome.seed();
    }

    public boolean failed() {
        return outcome.verdict() == Verdict.FAIL;
    }

    /** The official runs may not show such a note, so it needs its own replay command. */
    public boolean isOwnRunWithNote() {
        return !isMain && !failed() && !outcome.anomalies().isEmpty();
    }

    /** Whether the machine's load has left this run undecided. */
    public boolean wasCrowdedOut() {
        return load.map(Load::asNote).filter(outcome.anomalies()::contains).isPresent();
    }

    boolean hadHeavyLoad() {
        return load.filter(Load::isHeavy).isPresent();
    }

    /** No other seed can vouch for such a run. A state machine's violation is harder to decide than a correct run. */
    public boolean isUndecided() {
        Workload<?> workload = trial.workload();
        Workload<?> judged = workload instanceof AdministeredWorkload<?> administered ? administered.base() : workload;
        boolean hasUnjudgedRule = trial.task().isPresent()
                && outcome.anomalies().stream().map(Anomaly::type).anyMatch(AnomalyTrait.UNDECIDED::appliesTo);
        return wasCrowdedOut()
                || hasUnjudgedRule
                || (judged instanceof MachineWorkload
                        && !outcome.opinion().findings().undecided().isEmpty());
    }

    public Failure asFailure() {
        return new Failure(trial, outcome);
    }

    /** Fails a run that is correct but misses a limit. Its replay then needs the limits too. */
    Run within(List<RunLimit> limits) {
        if (failed()) {
            return this;
        }
        return limits.stream()
                .flatMap(limit -> limit.check(outcome).stream())
                .findFirst()
                .map(missed -> new Run(
                        phase,
                        kind,
                        isMain,
                        trial,
                        options.followedBy(RunLimit.addedTo(List.of(), limits)),
                        outcome.with(missed),
                        load))
                .orElse(this);
    }

    Run with(Outcome other) {
        return new Run(phase, kind, isMain, trial, options, other, load);
    }

    /**
     * Returns the {@code check} command that repeats this run.
     *
     * @param arguments name the node and the strictness, and are quoted for a shell
     */
    public String command(String arguments) {
        return options.replayCommand(Repository.launcher() + " check " + arguments, seed());
    }
}
