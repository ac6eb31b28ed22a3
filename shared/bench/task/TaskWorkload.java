package bench.task;

import bench.audit.Audit;
import bench.checker.Anomaly;
import bench.checker.Checker;
import bench.checker.Findings;
import bench.edn.Notation;
import bench.history.History;
import bench.history.Operation;
import bench.workload.Client;
import bench.workload.Duty;
import bench.workload.Generator;
import bench.workload.Options;
import bench.workload.ReadBack;
import bench.workload.RequestRules;
import bench.workload.Workload;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import sim.fault.FaultSchedule;

/**
 * A workload as a stage poses it. A trial carries its workload wherever it goes, so a shrunk, replayed or saved run is
 * judged by the same task as the original.
 *
 * @param audits whether a run ends with the {@link Audit}'s questions, which an official run must not
 */
public record TaskWorkload<A>(Workload<A> base, Task task, boolean audits) implements Workload<A> {
    public static Optional<Task> taskOf(Workload<?> workload) {
        return workload instanceof TaskWorkload<?> posed ? Optional.of(posed.task) : Optional.empty();
    }

    /** Turns the audit on, if the workload belongs to a stage. */
    public static Workload<?> audited(Workload<?> workload) {
        return workload instanceof TaskWorkload<?> posed ? new TaskWorkload<>(posed.base, posed.task, true) : workload;
    }

    public static Workload<?> withoutTask(Workload<?> workload) {
        return workload instanceof TaskWorkload<?> posed ? posed.base : workload;
    }

    @Override
    public Generator<A> generator(Options options, RandomGenerator random) {
        return extended(base.generator(options, random), options);
    }

    @Override
    public Generator<A> stressGenerator(Options options, RandomGenerator random) {
        return extended(base.stressGenerator(options, random), options);
    }

    @Override
    public Generator<A> manyKeysGenerator(Options options, RandomGenerator random) {
        return extended(base.manyKeysGenerator(options, random), options);
    }

    private Generator<A> extended(Generator<A> official, Options options) {
        Audit<A> audit = Audit.of(base);
        return audits ? audit.auditing(official, options) : audit.finishing(official, options);
    }

    @Override
    public Checker<A> checker(Options options) {
        return new AuditingChecker<>(base.checker(options), Audit.of(base));
    }

    @Override
    public Checker<A> checker(Options options, FaultSchedule faults) {
        return new AuditingChecker<>(base.checker(options, faults), Audit.of(base));
    }

    private record AuditingChecker<A>(Checker<A> official, Audit<A> audit) implements Checker<A> {
        @Override
        public Set<String> anomalies() {
            return official.anomalies();
        }

        @Override
        public Findings check(History<A> history) {
            Findings found = official.check(history);
            return new Findings(
                    audit.check(history, found.anomalies()),
                    found.vacuous(),
                    found.stableLatencyMillis(),
                    found.worstLagMillis(),
                    found.phenomena(),
                    found.undecided());
        }
    }

    @Override
    public String name() {
        return base.name();
    }

    @Override
    public Client<A> client(Options options) {
        return base.client(options);
    }

    @Override
    public List<Anomaly> checkProgress(History<A> history, Options options, FaultSchedule faults) {
        return base.checkProgress(history, options, faults);
    }

    @Override
    public List<String> untestedRules(Options options) {
        return base.untestedRules(options);
    }

    @Override
    public List<List<String>> groups(Options options) {
        return base.groups(options);
    }

    @Override
    public List<Duty> duties(
            Operation<A> operation, String node, List<String> connected, List<Operation<A>> all, Options options) {
        return base.duties(operation, node, connected, all, options);
    }

    @Override
    public String nameInMaelstrom() {
        return base.nameInMaelstrom();
    }

    @Override
    public List<String> solutionArgumentsInMaelstrom(Options options) {
        return base.solutionArgumentsInMaelstrom(options);
    }

    @Override
    public Set<String> specificOptions() {
        return base.specificOptions();
    }

    @Override
    public RequestRules<A> requestRules(Options options) {
        return base.requestRules(options);
    }

    @Override
    public List<String> warmUpRequests() {
        return base.warmUpRequests();
    }

    @Override
    public Notation<A> notation() {
        return base.notation();
    }

    @Override
    public Optional<ReadBack<A>> readBack() {
        return base.readBack();
    }

    @Override
    public boolean canRun(Options options) {
        return base.canRun(options);
    }

    @Override
    public List<A> simplify(A action) {
        return base.simplify(action);
    }

    @Override
    public A withRecognisableValue(A action) {
        return base.withRecognisableValue(action);
    }

    @Override
    public List<A> withDistinctValues(List<A> actions) {
        return base.withDistinctValues(actions);
    }

    @Override
    public int distinguishableResults(List<A> actions) {
        return base.distinguishableResults(actions);
    }
}
