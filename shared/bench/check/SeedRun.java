package bench.check;

import bench.check.ConcurrentRuns.Turn;
import bench.check.Plan.Batch;
import bench.checker.Anomaly;
import bench.checker.AnomalyTrait;
import bench.checker.Symptom;
import bench.plan.Mode;
import bench.plan.Phase;
import bench.plan.RunKind;
import bench.plan.RunSeries;
import bench.run.MessageBudget;
import bench.run.OperationCounts;
import bench.run.Outcome;
import bench.run.Proof;
import bench.run.Ruling;
import bench.run.RunOptions;
import bench.run.Strictness;
import bench.run.Trial;
import bench.run.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes one seed's run of a batch, and keeps what its kind can prove. There is no run if the JVM is shutting down.
 *
 * @param reportsSource whether a seed that inspects the node also gets the subject's source anomalies
 * @param isRepeat whether load has left an earlier run of the seed undecided
 */
record SeedRun(CheckRequest request, Batch batch, Turn turn, boolean reportsSource, boolean isRepeat) {
    /** At a latency of 10 ms, a loop of a read and a cas needs 40 s for the attempts that make it a suspect. */
    private static final String TIME_TO_SHOW_A_LOOP = "--time-limit 40";

    Optional<Run> run(long seed) {
        return confirmed(seed).map(run -> request.isSimulated() ? run : BusyMachine.judge(run));
    }

    /** Makes a seed's run. If its kind proves a finding only together with a second run, makes that too. */
    private Optional<Run> confirmed(long seed) {
        RunSeries series = batch.series();
        Optional<Run> unruled = make(series.trial(seed), series.options(seed), seed);
        Optional<Run> overBudget = unruled.filter(this::looksFarOverLimits).flatMap(_ -> officialRunOverBudget());
        if (overBudget.isPresent()) {
            return overBudget;
        }
        Optional<Run> run = unruled.map(made -> ruled(made, series.proof()));
        return series.proof() == Proof.SERVICE ? run.map(this::withConfirmedFindings) : run;
    }

    private Run withConfirmedFindings(Run small) {
        boolean isConfirmed = small.outcome().anomalies().isEmpty() || floodsInLongerRun(small) || failsOfficially();
        return isConfirmed ? small : small.with(small.outcome().withOnly(List.of()));
    }

    /** Only the first small run is asked. If it fails, the node has a bug that the small runs explain better. */
    private boolean looksFarOverLimits(Run small) {
        Trial official = request.trials().getFirst();
        return batch.series().proof() == Proof.SERVICE
                && !small.failed()
                && !MessageBudget.of(official).equals(MessageBudget.UNLIMITED)
                && official.limits().areFarExceeded(small.outcome());
    }

    /**
     * Makes the first official run ahead of its turn, and returns it if its budget stopped it. The small runs of such a
     * node cost several times as much, and cannot change the verdict.
     */
    private Optional<Run> officialRunOverBudget() {
        return Plan.of(request).batches().stream()
                .filter(planned -> planned.phase() == Phase.OFFICIAL_RUNS)
                .findFirst()
                .map(official -> new Batch(official.phase(), official.series(), official.seeds(), false))
                .flatMap(official -> new SeedRun(request, official, turn, false, false)
                        .run(official.seeds().getFirst()))
                .filter(run -> MessageBudget.stopped(run.outcome()));
    }

    /** An endless loop confirms the finding too. With the small run's latency, it takes a tenth of the messages. */
    private boolean floodsInLongerRun(Run small) {
        RunOptions longer = small.options().with(TIME_TO_SHOW_A_LOOP);
        return make(lenientTrial(longer), longer, small.seed())
                .filter(run -> run.outcome().anomalies().stream().anyMatch(anomaly -> anomaly.has(Symptom.Flood.class)))
                .isPresent();
    }

    /** The task allows a slow start, and refusing most requests. So an official run must confirm the finding. */
    private boolean failsOfficially() {
        return make(lenientTrial(RunOptions.NONE), RunOptions.NONE, 1)
                .map(Run::outcome)
                .filter(outcome -> outcome.failsFor(OperationCounts.NEVER_OK) || outcome.hasNodeFailure())
                .isPresent();
    }

    private Trial lenientTrial(RunOptions options) {
        return request.trials(options).getFirst().with(Strictness.DEFAULT);
    }

    private Optional<Run> make(Trial trial, RunOptions options, long seed) {
        boolean inspectsNode = batch.inspectsNode() && seed == batch.seeds().getFirst();
        boolean hasLimits = batch.series().isMain() && trial == request.trials().getFirst();
        boolean needsIdleMachine = SideBySide.hasLatencyLimit(trial)
                || (hasLimits && !request.limits().isEmpty());
        if (needsIdleMachine) {
            turn.awaitIdleMachine();
        }
        Runnable whenUp = needsIdleMachine ? () -> {} : turn::nodesAreUp;
        Runner runner = request.subject().runner().within(budget(trial));
        Optional<Outcome> made =
                isRepeat ? runner.repeat(trial, seed, inspectsNode) : runner.run(trial, seed, inspectsNode, whenUp);
        if (made.isEmpty()) {
            return Optional.empty();
        }
        var found = new ArrayList<>(made.get().anomalies());
        Optional<Load> load = found.stream()
                .flatMap(anomaly -> anomaly.symptom(Load.class).stream())
                .findFirst();
        load.map(Load::asNote).ifPresent(found::remove);
        found.replaceAll(anomaly -> isNoteOnSource(anomaly, trial) ? Ruling.asNote(anomaly) : anomaly);
        var run = new Run(
                batch.phase(),
                batch.series().row().kind(),
                batch.series().isMain(),
                trial,
                options,
                made.get().withOnly(found),
                load);
        Run limited = hasLimits ? run.within(request.limits()) : run;
        Outcome outcome = limited.outcome();
        if (inspectsNode && reportsSource) {
            for (Anomaly anomaly : request.subject().sourceAnomalies()) {
                outcome = outcome.with(
                        isNoteOnSource(anomaly, trial)
                                ? anomaly
                                : request.strictness().apply(anomaly));
            }
        }
        return Optional.of(limited.with(outcome));
    }

    /** What the source looks like proves nothing about a node, so it never fails a stage. */
    private boolean isNoteOnSource(Anomaly anomaly, Trial trial) {
        return AnomalyTrait.FOUND_IN_SOURCE.appliesTo(anomaly.type())
                && (request.stage().isPresent() || trial.task().isPresent());
    }

    /** A request for exactly its trials wants their figures, and a kind of run that ignores the limits must go on. */
    private MessageBudget budget(Trial trial) {
        boolean needsWholeRun =
                request.mode() == Mode.OFFICIAL || batch.series().proof() != Proof.EVERYTHING;
        return needsWholeRun ? MessageBudget.UNLIMITED : MessageBudget.of(trial);
    }

    /** Beside the official and stress runs, none is vacuous, because it cannot pass a node anyway. */
    private Run ruled(Run run, Proof proof) {
        if (run.isMain() && run.kind() == RunKind.OFFICIAL) {
            return ShortRuns.judge(run);
        }
        if (run.isMain() || run.phase() == Phase.STRESS_RUNS) {
            return run.kind().canPass() ? run : asReplay(run, proof);
        }
        Outcome outcome = request.isSimulated() || run.phase() != Phase.SMALL_RUNS
                ? run.outcome()
                : withoutDeadlines(run.outcome());
        Run proven = run.with(provenIn(run.with(outcome), proof));
        return proven.isUndecided() ? proven : proven.with(proven.outcome().withoutRemarks());
    }

    /** Overloaded nodes may still have a backlog, so a value is missing only if more time does not help. */
    private Outcome provenIn(Run run, Proof proof) {
        Outcome proven = Ruling.on(run.outcome(), proof);
        if (proof != Proof.OVERLOAD || proven.anomalies().stream().noneMatch(SeedRun::mayBeBacklog)) {
            return proven;
        }
        boolean isConfirmed = request.subject().runner().repeat(run.trial(), run.seed(), false).stream()
                .flatMap(repeat -> repeat.anomalies().stream())
                .anyMatch(SeedRun::mayBeBacklog);
        return proven.withOnly(proven.anomalies().stream()
                .filter(anomaly -> isConfirmed || !mayBeBacklog(anomaly))
                .toList());
    }

    private static boolean mayBeBacklog(Anomaly anomaly) {
        return anomaly.severity() == Anomaly.Severity.FAILS
                && Proof.OVERLOAD.proves(anomaly)
                && (AnomalyTrait.UNFINISHED.appliesTo(anomaly.type()) || AnomalyTrait.UNREAD.appliesTo(anomaly.type()));
    }

    /** A replay fails only for what its run failed in the check. Whatever else it shows leaves it vacuous. */
    private Run asReplay(Run run, Proof proof) {
        Outcome proven = provenIn(run, proof);
        if (!run.failed() || proven.verdict() == Verdict.FAIL) {
            return run.with(proven);
        }
        String reason = "it is " + run.kind().withArticle()
                + ", in which a correct node can get the same result. Only a whole check can tell";
        return run.with(proven.vacuous(reason));
    }

    /** A program's small runs share the machine and delay messages, so its official runs judge start-up and speed. */
    private static Outcome withoutDeadlines(Outcome outcome) {
        return outcome.withOnly(outcome.anomalies().stream()
                .filter(anomaly -> outcome.stats().invocations() > 0 && !AnomalyTrait.LATE.appliesTo(anomaly.type()))
                .toList());
    }
}
