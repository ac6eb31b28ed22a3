package bench.check;

import bench.check.Plan.Batch;
import bench.check.StopRule.When;
import bench.checker.Anomaly;
import bench.run.OutOfMemory;
import bench.run.Outcome;
import bench.run.ProcessNotes;
import bench.run.Proof;
import bench.run.Ruling;
import bench.run.RunOptions;
import bench.run.Seeds;
import bench.run.Strictness;
import bench.run.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Carries out a plan. This is the only place that runs seeds, and the result does not depend on the number of cores.
 *
 * {@snippet :
 * CheckRequest request = CheckRequest.of(Subject.simulated(target, source), List.of()).strict();
 * CheckResult result = Checks.run(Plan.of(request), monitor);
 * CheckResult explained = Explanations.of(result, monitor);
 * }
 */
public final class Checks {
    private final Plan plan;
    private final CheckRequest request;
    private final Monitor monitor;
    private final Map<RunSeries, List<Run>> finished = Collections.synchronizedMap(new LinkedHashMap<>());

    private Checks(Plan plan, Monitor monitor) {
        this.plan = plan;
        this.request = plan.request();
        this.monitor = monitor;
    }

    public static CheckResult run(CheckRequest request) {
        return run(Plan.of(request), Monitor.silent());
    }

    public static CheckResult run(Plan plan, Monitor monitor) {
        return new Checks(plan, monitor).runPhases();
    }

    private CheckResult runPhases() {
        long startNanos = System.nanoTime();
        int lanes = request.subject().runner().smallRunsAtOnce();
        if (lanes > 0 && plan.runs(Phase.SMALL_RUNS) > 0) {
            new ConcurrentRuns(lanes).run(this::runMainPhases, smallJobs(), this::isOver);
        } else {
            runPhases(_ -> true, () -> {});
        }
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        return new CheckResult(request, Selection.of(finished), elapsed, monitor.isStopped(), Optional.empty());
    }

    private void runMainPhases(Runnable whenUp) {
        runPhases(phase -> phase != Phase.SMALL_RUNS, whenUp);
        if (!isOver()) {
            whenUp.run();
        }
    }

    private List<ConcurrentRuns.Job> smallJobs() {
        var jobs = new ArrayList<ConcurrentRuns.Job>();
        for (Batch batch : plan.batches()) {
            for (long seed : batch.phase() == Phase.SMALL_RUNS ? batch.seeds() : List.<Long>of()) {
                var single = new Batch(batch.phase(), batch.series(), List.of(seed), false);
                jobs.add(whenUp -> runBatch(single, whenUp, () -> {}));
            }
        }
        return jobs;
    }

    private void runPhases(Predicate<Phase> isIncluded, Runnable whenUp) {
        for (Phase phase : plan.batches().stream()
                .map(Batch::phase)
                .distinct()
                .filter(isIncluded)
                .toList()) {
            if (!isOver()) {
                runPhase(phase, whenUp);
            }
        }
    }

    private boolean isOver() {
        return monitor.isStopped() || runsSoFar().anyMatch(Run::failed);
    }

    private void runPhase(Phase phase, Runnable whenUp) {
        LongConsumer progress = monitor.begin(phase, plan.runs(phase));
        int maxSeeds = Integer.MAX_VALUE;
        for (Batch batch : plan.batches()) {
            if (batch.phase() != phase) {
                continue;
            }
            List<Run> runs = runBatch(batch.limitedTo(maxSeeds), whenUp, () -> progress.accept(1));
            if (monitor.isStopped() || endsPhase(runs.getLast())) {
                return;
            }
            if (request.stop() == When.SEED_FAILS && runs.getLast().failed()) {
                maxSeeds = runs.size();
            }
        }
    }

    private List<Run> runBatch(Batch batch, Runnable whenUp, Runnable afterEachRun) {
        var lowestFailingSeed = new AtomicLong(Long.MAX_VALUE);
        List<Optional<Run>> made = Seeds.eachWithRoom(
                batch.seeds(),
                request.subject().runner().parallelism(),
                seed -> runConfirmed(batch, seed, whenUp).map(run -> trimmed(run, batch, lowestFailingSeed)),
                run -> monitor.isStopped() || endsBatch(run.orElseThrow(), batch.series()),
                run -> !monitor.isStopped() && mayHaveBeenCrowdedOut(run.orElseThrow()),
                afterEachRun);
        List<Run> runs = made.stream().flatMap(Optional::stream).toList();
        if (runs.isEmpty()) {
            return runs;
        }
        List<Run> chosen =
                batch.series().prefersViolations() ? List.of(Selection.gravest(runs, request.strictness())) : runs;
        finished.merge(
                batch.series(),
                chosen,
                (earlier, later) ->
                        Stream.concat(earlier.stream(), later.stream()).toList());
        return chosen;
    }

    /** Seeds that run side by side share the memory and the cores. */
    private static boolean mayHaveBeenCrowdedOut(Run run) {
        Stream<String> anomalies = run.outcome().anomalies().stream().map(Anomaly::type);
        return OutOfMemory.ended(run.outcome()) || (run.failed() && anomalies.anyMatch(Outcome.BUSY_MACHINE::equals));
    }

    /** Makes a seed's run. If its kind proves a finding only together with a second run, makes that too. */
    private Optional<Run> runConfirmed(Batch batch, long seed, Runnable whenUp) {
        RunSeries series = batch.series();
        Optional<Run> run = make(batch, series.trial(seed), series.options(seed), seed, whenUp)
                .map(made -> ruled(
                        made, series.proof(), series.prefersViolations() ? Strictness.DEFAULT : request.strictness()));
        if (run.isEmpty() || run.get().outcome().anomalies().isEmpty()) {
            return run;
        }
        return switch (series.proof()) {
            case OVERLAP -> withoutOverlap(batch, run.get()).or(() -> run);
            case SERVICE ->
                run.map(found -> failsOfficially(batch)
                        ? found
                        : found.with(found.outcome().withOnly(List.of())));
            default -> run;
        };
    }

    /** Returns the same seed with one client per node, if that fails too. */
    private Optional<Run> withoutOverlap(Batch batch, Run overlapping) {
        RunOptions options = overlapping.options().with("--concurrency 1n");
        return make(batch, request.trial(options), options, overlapping.seed(), () -> {})
                .map(run -> ruled(run, Proof.SAFETY, Strictness.DEFAULT))
                .filter(Run::failed);
    }

    /** The task allows a slow start, and refusing most requests. So only a run of full length can condemn a node. */
    private boolean failsOfficially(Batch batch) {
        return make(batch, request.trial(RunOptions.NONE), RunOptions.NONE, 1, () -> {})
                .filter(Run::failed)
                .isPresent();
    }

    private Optional<Run> make(Batch batch, Trial trial, RunOptions options, long seed, Runnable whenUp) {
        boolean inspectsNode = batch.inspectsNode() && seed == batch.seeds().getFirst();
        boolean hasLimits = batch.series().isMain() && trial == request.trials().getFirst();
        boolean needsIdleMachine = SideBySide.hasLatencyLimit(trial)
                || (hasLimits && !request.limits().isEmpty());
        Optional<Outcome> made =
                request.subject().runner().run(trial, seed, inspectsNode, needsIdleMachine ? () -> {} : whenUp);
        if (made.isEmpty()) {
            monitor.stop();
            return Optional.empty();
        }
        var run = new Run(batch.phase(), batch.series().isMain(), trial, options, made.get());
        Run limited = hasLimits ? run.within(request.limits()) : run;
        Outcome outcome = limited.outcome();
        if (inspectsNode && runsSoFar().noneMatch(Run::isMain)) {
            for (Anomaly anomaly : request.subject().sourceAnomalies()) {
                outcome = outcome.with(request.strictness().apply(anomaly));
            }
        }
        return Optional.of(limited.with(outcome));
    }

    /** A small or extra run is never vacuous, because it cannot pass a node anyway. */
    private Run ruled(Run run, Proof proof, Strictness strictness) {
        if (run.isMain() || run.phase() == Phase.STRESS_RUNS) {
            return run;
        }
        Outcome outcome = request.isSimulated() || run.phase() != Phase.SMALL_RUNS
                ? run.outcome()
                : ProcessNotes.withoutSlowness(run.outcome());
        return run.with(Ruling.on(outcome, proof, strictness).withoutRemarks());
    }

    /** Drops the history and the trace, unless an explanation or a report may need them. */
    private Run trimmed(Run run, Batch batch, AtomicLong lowestFailingSeed) {
        if (run.failed()) {
            lowestFailingSeed.accumulateAndGet(run.seed(), Math::min);
        }
        boolean mayBeExplained = run.seed() == lowestFailingSeed.get()
                || run.isOwnRunWithWarning()
                || batch.series().prefersViolations();
        boolean mayBeReported =
                batch.inspectsNode() && run.seed() == batch.seeds().getFirst();
        boolean keeps = request.keepsHistories() || mayBeExplained || (mayBeReported && !request.isSimulated());
        return keeps ? run : run.with(run.outcome().withoutHistory());
    }

    private boolean endsBatch(Run run, RunSeries series) {
        if (!series.isMain()) {
            return run.failed() || (series.proof() == Proof.OVERLAP && run.isOwnRunWithWarning());
        }
        return switch (request.stop()) {
            case When.RUN_FAILS, When.SEED_FAILS -> run.failed();
            case When.FAR_OVER_LIMITS -> run.outcome().hasNodeFailure() || isFarOverLimits(run);
            default -> run.outcome().hasNodeFailure();
        };
    }

    private boolean endsPhase(Run last) {
        if (!last.isMain()) {
            return last.failed();
        }
        return switch (request.stop()) {
            case When.RUN_FAILS -> last.failed();
            case When.SEED_FAILS, When.FAR_OVER_LIMITS -> isFarOverLimits(last);
            case When.NODE_FAILS -> false;
            case StopRule.AllSeen(var expectations) ->
                last.outcome().hasNodeFailure() || expectations.stream().allMatch(this::wasSeen);
        };
    }

    private boolean wasSeen(Predicate<Outcome> expectation) {
        return runsSoFar().map(Run::outcome).anyMatch(expectation);
    }

    private static boolean isFarOverLimits(Run run) {
        return run.trial().limits().areFarExceeded(run.outcome());
    }

    private Stream<Run> runsSoFar() {
        return List.copyOf(finished.values()).stream().flatMap(List::stream);
    }
}
