package bench.run;

import bench.audit.Audit;
import bench.checker.Anomaly;
import bench.checker.AnomalyTrait;
import bench.checker.Checker;
import bench.checker.Evidence;
import bench.checker.Findings;
import bench.checker.Symptom;
import bench.checker.Tally;
import bench.history.History;
import bench.history.Op;
import bench.steps.Violation;
import bench.task.Task;
import bench.workload.JepsenModel;
import bench.workload.Workload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import node.RpcError;
import sim.engine.Engine;
import sim.engine.Traffic;
import sim.engine.Warning;
import sim.fault.Fault;
import sim.fault.FaultSchedule;

/** Judges one run: combines the checker's findings with what the engine and the clients observed. */
public final class Opinions {
    /** Why a run that asked for partitions is vacuous if it got none. */
    public static final String NO_PARTITION = "no partition separated any nodes";

    /** A thousand hops of this length fit into a client's timeout, so they do not excuse one. */
    private static final double SHORT_HOP_MILLIS = 5;

    private static final String NO_SUCCESS = "no operation succeeded";
    private static final String UNFINISHED_READS = "no client could finish its final reads";
    private static final String NEVER_READ = "never-read";
    private static final String FALSE_ERROR = "false error";
    private static final String FORBIDDEN_SERVICE = "forbidden service";

    private final WorkloadRun<?> run;
    private final Trial trial;
    private final Optional<Task> task;
    private final Traffic traffic;
    private final Findings findings;
    private final OperationCounts counts;
    private final List<Anomaly> anomalies = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();

    private Opinions(WorkloadRun<?> run, Findings findings, OperationCounts counts) {
        this.run = run;
        this.trial = run.trial();
        this.task = trial.task();
        this.traffic = run.engine().network().traffic();
        this.findings = findings;
        this.counts = counts;
    }

    /**
     * Judges a run from its history alone, so without the trial's limits.
     *
     * @throws bench.history.BadHistory if no run could have produced the history
     */
    public static <A> Opinion of(History<A> history, Workload<A> workload, Trial trial) {
        Findings findings = workload.checker(trial.options()).check(history);
        var counts = new OperationCounts(history);
        var anomalies = new ArrayList<>(findings.anomalies());
        anomalies.addAll(counts.tooFewSuccesses(trial.options(), Map.of()));
        Ruling ruling = Ruling.of(anomalies, Optional.empty(), Proof.EVERYTHING, trial.strictness());
        return new Opinion(findings, ruling.anomalies(), findings.vacuous(), counts.timeoutRemarks());
    }

    /** Judges a user's file. Without any success it proves nothing, although Maelstrom fails it for that. */
    public static <A> Opinion ofFile(History<A> history, Workload<A> workload, Trial trial) {
        Opinion opinion = of(history, workload, trial);
        if (new OperationCounts(history).successes() > 0 || trial.strictness() == Strictness.OFFICIAL) {
            return opinion;
        }
        List<Anomaly> others = opinion.anomalies().stream()
                .filter(anomaly -> !anomaly.type().equals(OperationCounts.NEVER_OK))
                .toList();
        return new Opinion(opinion.findings(), others, NO_SUCCESS);
    }

    /**
     * Judges a history by a model alone. It need not have successful operations of every type, and it passes if it is
     * trivially correct, unless nothing succeeded at all. Notes about other properties are left out.
     */
    public static <A> Opinion of(History<A> history, JepsenModel<A> model, Trial trial) {
        Findings findings = model.checker().apply(trial.options()).check(history);
        List<Anomaly> anomalies = findings.anomalies().stream()
                .filter(anomaly -> anomaly.severity() == Anomaly.Severity.FAILS
                        || AnomalyTrait.UNDECIDED.appliesTo(anomaly.type()))
                .map(trial.strictness()::apply)
                .toList();
        if (new OperationCounts(history).successes() == 0) {
            return new Opinion(findings, anomalies, NO_SUCCESS);
        }
        if (!isTrivial(findings)) {
            return new Opinion(findings, anomalies, findings.vacuous());
        }
        var opinion = new Opinion(findings, anomalies, null);
        return anomalies.isEmpty() ? opinion.remarking("this is weak evidence: " + findings.vacuous()) : opinion;
    }

    /** Judges a run that the engine has made. */
    static <A> Outcome outcome(long seed, WorkloadRun<A> run) {
        FaultSchedule faults = run.appliedFaults();
        History<A> history = run.history();
        // An error can count as a result only where a false one fails the run.
        boolean countsResults =
                run.trial().task().filter(task -> task.forbids(FALSE_ERROR)).isPresent();
        var judged = new Opinions(run, findings(run, history, faults), new OperationCounts(history, countsResults));
        Outcome.Stats stats = run.openLoop()
                .flatMap(LoadRun::stats)
                .orElseGet(() -> judged.stats(run.busiest().map(busiest -> LoadStats.ClosedLoop.of(history, busiest))));
        return new Outcome(seed, history, judged.opinion(), stats, run.log(), Optional.empty(), faults);
    }

    private static <A> Findings findings(WorkloadRun<A> run, History<A> history, FaultSchedule faults) {
        if (run.endedOverBudget()) {
            // The beginning of a run would understate the latencies, because the slow values have not arrived yet.
            return Findings.of(List.of(), null);
        }
        if (run.abandonedLoad()) {
            return Findings.of(List.of(), "the nodes did not sustain the rate");
        }
        Findings found = check(run, history, faults);
        if (run.openLoop().isEmpty()) {
            return found;
        }
        return new Findings(
                found.anomalies(),
                found.vacuous(),
                found.stableLatencyMillis(),
                run.openLoop().get().maxLagMillis().orElse(null),
                found.phenomena(),
                found.undecided());
    }

    /** Returns what the workload's checker finds, and then the audit if the run has a task. */
    private static <A> Findings check(WorkloadRun<A> run, History<A> history, FaultSchedule faults) {
        Trial trial = run.trial();
        // A search delays messages without recording a fault, so its checker must not rely on the faults.
        Checker<A> checker = trial.schedule().isPresent()
                ? run.workload().checker(trial.options())
                : run.workload().checker(trial.options(), faults);
        Findings found = checker.check(history);
        List<Anomaly> anomalies = trial.task().isEmpty()
                ? found.anomalies()
                : Audit.of(run.workload()).check(history, found.anomalies());
        return new Findings(
                withoutUnprovenLosses(anomalies, run),
                found.vacuous(),
                found.stableLatencyMillis(),
                found.worstLagMillis(),
                found.phenomena(),
                found.undecided());
    }

    /** If no client finished its final reads, a value that none returned may still be there. The reads fail instead. */
    private static List<Anomaly> withoutUnprovenLosses(List<Anomaly> found, WorkloadRun<?> run) {
        var proven = new ArrayList<>(found);
        boolean hasLosses = proven.removeIf(anomaly -> AnomalyTrait.UNREAD.appliesTo(anomaly.type()));
        Optional<? extends Op<?>> unfinished = hasLosses ? run.unfinishedFinalRead() : Optional.empty();
        if (unfinished.isEmpty()) {
            return found;
        }
        Op<?> read = unfinished.get();
        String name = read.isError(RpcError.TIMEOUT) ? Liveness.UNRESPONSIVE : NEVER_READ;
        String text = UNFINISHED_READS + ": the last " + read.f() + " of " + Tally.at(read) + " got " + read.error();
        proven.add(new Anomaly(name, 1, text, Anomaly.Severity.FAILS, Evidence.of(read))
                .with(new Symptom.UnfinishedReads()));
        return proven;
    }

    /** Returns a note for each warning about the engine's nodes. */
    public static List<Anomaly> warningsOf(Engine engine) {
        var notes = new ArrayList<Anomaly>();
        engine.incidents().warnings().forEach((warning, count) -> {
            Anomaly note = Anomaly.warns(warning.type(), count, warning.text());
            boolean isLateReply = warning.kind() == Warning.Kind.LATE_ANSWER;
            notes.add(isLateReply ? note.with(new Symptom.LateReply(warning.node())) : note);
        });
        return notes;
    }

    private Outcome.Stats stats(Optional<LoadStats> load) {
        return new Outcome.Stats(
                counts.invocations(),
                counts.successes(),
                traffic.all(),
                traffic.servers(),
                traffic.busiest(run.engine().nodeIds()),
                counts.waitedNanos(),
                traffic.serversByType(),
                traffic.serverBytes(),
                traffic.peers(),
                load);
    }

    private Opinion opinion() {
        if (!run.endedAtBrokenRule()) {
            addNodeFailures(); // Otherwise any failure follows from the broken rule.
        }
        boolean nodesWorked = anomalies.isEmpty() && !run.wasCutShort(); // Otherwise no progress is to be expected.
        if (!run.wasCutShort()) {
            anomalies.addAll(findings.anomalies());
        }
        if (run.endedOverBudget()) {
            anomalies.add(MessageBudget.anomaly(stats(Optional.empty()), trial.limits()));
        }
        anomalies.addAll(warningsOf(run.engine()));
        if (nodesWorked && trial.schedule().isEmpty()) {
            anomalies.addAll(run.unfinishedWork());
        }
        if (trial.options().isOpenLoop()) { // Its figures say whether the nodes kept up.
            anomalies.removeIf(anomaly -> !Proof.OVERLAP.proves(anomaly));
        } else if (trial.stress().isPresent()) {
            anomalies.removeIf(anomaly -> !Proof.SAFETY.proves(anomaly));
            if (nodesWorked) {
                checkRecovery(trial.stress().get());
            }
        } else if (nodesWorked && trial.schedule().isEmpty()) { // A search's few operations may all fail.
            checkProgress();
        }
        if (nodesWorked && traffic.services() > 0) {
            checkServices();
        }
        // A run that ends at the broken rule cannot tell whether Maelstrom would accept the rest.
        run.violation()
                .map(Violation::asAnomaly)
                .map(broken -> run.endedAtBrokenRule() ? broken.strict() : broken)
                .ifPresent(anomalies::addFirst);
        run.unjudgedSteps().ifPresent(remarks::add);
        Ruling ruling = Ruling.of(anomalies, task.map(this::withRequestedModels), Proof.EVERYTHING, trial.strictness());
        anomalies.clear();
        anomalies.addAll(ruling.anomalies());
        remarks.addAll(ruling.notes());
        if (nodesWorked) {
            anomalies.removeIf(this::onlyFollowsFromAnEmptyRun);
        }
        if (trial.strictness() == Strictness.OFFICIAL) {
            noteMalformedReplies();
        }
        return new Opinion(findings, List.copyOf(anomalies), whyVacuous(), List.copyOf(remarks));
    }

    /** A stronger model than the stage's adds its anomalies to the task's rules, and overrides any permission for them. */
    private Task withRequestedModels(Task rules) {
        return rules.forbidding(Audit.of(trial.workload()).forbiddenByModels(trial.options()));
    }

    /** Partitions never come between a client and its node, so a task can ask for replies during them. */
    private boolean mustReplyDespitePartitions() {
        List<FaultSchedule.Entry> faults = run.appliedFaults().entries();
        return task.filter(rules -> rules.forbids(OperationCounts.UNANSWERED)).isPresent()
                && trial.options().latencyMillis() <= SHORT_HOP_MILLIS
                && !faults.isEmpty()
                && faults.stream().allMatch(entry -> entry.fault() == Fault.PARTITION);
    }

    private void addNodeFailures() {
        for (var failure : run.engine().incidents().failures()) {
            anomalies.add(
                    switch (failure.reason()) {
                        case MISCONDUCT ->
                            run.startUpTimeouts().contains(failure.text())
                                    ? new Symptom.Late().fails(Outcome.NODE_FAILURE, failure.text())
                                    : Anomaly.fails(Outcome.NODE_FAILURE, 1, failure.text());
                        case RUNAWAY -> new Symptom.Runaway().fails(Outcome.NODE_FAILURE, failure.text());
                        case FLOOD -> new Symptom.Flood().fails(Outcome.NODE_FAILURE, failure.text());
                        case FULL_DISK -> new Symptom.FullDisk().fails(Outcome.NODE_FAILURE, failure.text());
                        case INVARIANT -> new Symptom.BrokenInvariant().fails(Outcome.NODE_FAILURE, failure.text());
                    });
        }
        if (trial.strictness() != Strictness.OFFICIAL) {
            run.malformed().ifPresent(anomalies::add);
        }
    }

    /** For Maelstrom, a malformed reply is only an operation that did not succeed, so the other rules decide. */
    private void noteMalformedReplies() {
        run.malformed().map(reply -> reply.with(Anomaly.Severity.WARNS, true)).ifPresent(anomalies::add);
    }

    private void checkRecovery(Stress stress) {
        for (Anomaly anomaly : run.livenessAnomalies(Set.of())) {
            anomalies.add(stress.requiresRecovery() ? anomaly.strict() : anomaly);
        }
        if (stress.requiresRecovery()) {
            run.missedFailover().ifPresent(anomalies::add);
        }
    }

    private void checkServices() {
        boolean areForbidden = task.map(rules -> rules.forbids(FORBIDDEN_SERVICE))
                .orElse(trial.stress().filter(Stress::requiresRecovery).isPresent());
        if (areForbidden) {
            String text = "the nodes used one of Maelstrom's services, but this stage asks them to do without";
            anomalies.addFirst(Anomaly.fails(FORBIDDEN_SERVICE, 1, text));
        }
    }

    private void checkProgress() {
        anomalies.addAll(counts.tooFewSuccesses(trial.options(), run.excused()));
        double messagesPerOperation = (double) traffic.servers() / Math.max(1, counts.invocations());
        anomalies.addAll(trial.limits().check(messagesPerOperation, findings.stableLatencyMillis()));
        Set<String> reportedTypes = new HashSet<>(counts.typesThatOnlyFailed());
        if (mustReplyDespitePartitions()) {
            anomalies.addAll(counts.unansweredInPartitions());
        } else if (run.engine().faults().log().hasHeldUp() || trial.options().latencyMillis() > SHORT_HOP_MILLIS) {
            remarks.addAll(counts.timeoutRemarks());
        } else {
            anomalies.addAll(counts.mostlyUnanswered().values());
            reportedTypes.addAll(counts.mostlyUnanswered().keySet());
        }
        anomalies.addAll(run.livenessAnomalies(reportedTypes));
        remarks.addAll(run.remarks());
        task.filter(rules -> rules.forbids(NEVER_READ)).ifPresent(this::checkFinalReads);
    }

    /** A checker judges only the final reads that succeeded, so a node could hide its state by refusing its own. */
    private void checkFinalReads(Task rules) {
        if (anomalies.stream().map(Anomaly::type).anyMatch(rules::forbids)) {
            return;
        }
        History<?> history = run.history();
        history.ops().stream()
                .skip(history.finalPhase())
                .filter(Op::isRefused)
                .findFirst()
                .ifPresent(read -> {
                    String text = "the final read of " + Tally.at(read) + " got " + read.error();
                    anomalies.add(new Anomaly(NEVER_READ, 1, text, Anomaly.Severity.WARNS, Evidence.of(read)));
                });
    }

    /** The checker's own notes stay, because they say why the history is trivial. */
    private boolean onlyFollowsFromAnEmptyRun(Anomaly anomaly) {
        return anomaly.severity() == Anomaly.Severity.WARNS
                && (traffic.neverArrived()
                        || (isTrivial(findings) && !findings.anomalies().contains(anomaly)));
    }

    /** Whether the checker had too little to check, as opposed to too much. */
    private static boolean isTrivial(Findings findings) {
        return findings.vacuous() != null && findings.undecided().isEmpty();
    }

    private String whyVacuous() {
        List<String> untested = trial.workload().untestedRules(trial.options());
        if (!untested.isEmpty()) {
            return String.join("; ", untested);
        }
        Optional<Anomaly> unjudged = anomalies.stream()
                .filter(anomaly -> task.isPresent() && AnomalyTrait.UNDECIDED.appliesTo(anomaly.type()))
                .findFirst();
        if (unjudged.isPresent()) {
            return unjudged.get().text();
        }
        if (findings.anomalies().stream().anyMatch(anomaly -> anomaly.has(Symptom.UnfinishedReads.class))) {
            return UNFINISHED_READS;
        }
        String reason = IdleFaults.reason(run.engine(), trial)
                .orElse(traffic.neverArrived() ? "no message between nodes arrived" : findings.vacuous());
        if (reason != null && trial.options().rate() == 0) {
            return reason + ", because --rate 0 generates no operations";
        }
        return reason;
    }
}
