package bench.run;

import bench.checker.Anomaly;
import bench.history.History;
import bench.history.Op;
import bench.steps.StepJudge;
import bench.steps.StepRule;
import bench.steps.Violation;
import bench.workload.Options;
import bench.workload.Workload;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import node.Loop;
import node.RpcError;
import sim.engine.Engine;
import sim.engine.FaultLog;
import sim.fault.Fault;
import sim.fault.FaultSchedule;
import sim.fault.NodeSelector;
import sim.load.Busiest;
import sim.load.Counters;
import sim.nemesis.Nemesis;

/**
 * One run of a workload on any backend, in Maelstrom's phases: init, set-up, operations under faults, a quiet period,
 * and the final operations.
 */
final class WorkloadRun<A> {
    static final Duration QUIET_PERIOD = Duration.ofSeconds(10);

    /** Replies that took seconds make the kernel's timeout grow, so a lost message can take this long to be resent. */
    private static final Duration QUIET_PERIOD_AFTER_DELAYS = Duration.ofSeconds(40);

    /** Before an open loop, the nodes get this long to elect a leader, or requests would pile up meanwhile. */
    private static final Duration TIME_TO_SETTLE = Duration.ofSeconds(3);

    private static final Duration WAIT_STEP = Duration.ofMillis(250);

    /** From this latency on, a message may take as long as a client waits. */
    private static final double HIGH_LATENCY_MILLIS = 500;

    private final Engine engine;
    private final Workload<A> workload;
    private final Trial trial;
    private final RunLog log;
    private final Set<String> startUpTimeouts = new HashSet<>();
    private final Optional<StepJudge> steps;
    private Dispatcher<A> dispatcher;
    private ClientPool<A> clients;
    private long originNanos;
    private long mainPhaseStartNanos;
    private List<String> remarks = List.of();
    private Optional<DoubleSupplier> waitFactor = Optional.empty();
    private MessageBudget budget = MessageBudget.UNLIMITED;
    private Optional<Busiest> busiest = Optional.empty();
    private boolean isComplete;

    private WorkloadRun(Engine engine, Workload<A> workload, Trial trial) {
        this.engine = engine;
        this.workload = workload;
        this.trial = trial;
        this.log = new RunLog(engine);
        this.steps = trial.task()
                .filter(task -> task.forbids(StepRule.ANOMALY))
                .map(task -> new StepJudge(engine, task.stage(), task.stepRules(), this::stopIfStrict));
        steps.ifPresent(engine::observeWith);
    }

    static WorkloadRun<?> of(Engine engine, Trial trial) {
        return new WorkloadRun<>(engine, trial.workload(), trial);
    }

    /** A broken rule fails any run. By default the run still goes on, to show what harm follows. */
    private void stopIfStrict() {
        if (trial.strictness() == Strictness.STRICT) {
            engine.loop().close();
        }
    }

    boolean endedAtBrokenRule() {
        return violation().isPresent() && trial.strictness() == Strictness.STRICT;
    }

    Optional<Violation> violation() {
        return steps.flatMap(StepJudge::violation);
    }

    /** Says which step rules did not apply. */
    Optional<String> unjudgedSteps() {
        return steps.flatMap(StepJudge::remark);
    }

    /** Multiplies the quiet period, and the time for the final operations, by a factor that may change meanwhile. */
    void lengthenFinalWait(DoubleSupplier factor) {
        waitFactor = Optional.of(factor);
    }

    /** Stops the run when its nodes have spent this budget. */
    void stayWithin(MessageBudget newBudget) {
        budget = newBudget;
        budget.enforceIn(engine);
    }

    boolean endedOverBudget() {
        return !isComplete && budget.isSpentIn(engine);
    }

    /** Runs all phases, as one task of the engine's loop. The main phase is usually {@link #runOperations}. */
    void run(Runnable mainPhase) {
        trial.stress()
                .filter(this::variesConstants)
                .ifPresent(stress -> engine.hints().varyConstants(stress.seed()));
        engine.startAll(this::failToInitialise);
        if (engine.incidents().hasFailures()) {
            return;
        }
        originNanos = engine.loop().nanoTime();
        dispatcher = new Dispatcher<>(engine, workload, trial);
        clients = dispatcher.clients();
        try {
            engine.nodeIds().forEach(clients::setUp);
        } catch (RpcError e) {
            failToSetUp(e);
            return;
        }
        if (trial.options().isOpenLoop()) {
            sleep(TIME_TO_SETTLE);
        }
        mainPhaseStartNanos = engine.loop().nanoTime();
        labelGroups();
        mainPhase.run();
        if (abandonedLoad()) {
            return;
        }
        if (dispatcher.needsQuietPeriod()) {
            var growth = engine.network().measureGrowth(QUIET_PERIOD);
            waitQuietly();
            remarks = growth.remark().stream().toList();
        }
        awaitOverdueRequests(); // A final operation could wake one up.
        if (dispatcher.hasFinalPhase()) {
            dispatcher.finish(trial.script().flatMap(Script::lastReader), waitFactor.orElse(() -> 1));
            awaitOverdueRequests();
        }
        engine.retryLoops().awaitSuspects(this::sleep);
        isComplete = true;
    }

    /** Maelstrom would not wait, and a search judges no timeouts. */
    private void awaitOverdueRequests() {
        if (trial.strictness() != Strictness.OFFICIAL && trial.schedule().isEmpty()) {
            clients.liveness().awaitOverdueRequests(this::sleep);
        }
    }

    /** On a slow network, a node whose batches were made tiny could not meet the deadlines for its recovery. */
    private boolean variesConstants(Stress stress) {
        return !stress.requiresRecovery() || trial.options().latencyMillis() <= Stress.MAX_LATENCY_MILLIS;
    }

    private void labelGroups() {
        List<List<String>> groups = workload.groups(trial.options());
        if (groups.size() == 1) {
            return;
        }
        for (int group = 0; group < groups.size(); group++) {
            for (String node : groups.get(group)) {
                engine.labels().set(node, NodeSelector.GROUP, Integer.toString(group));
            }
        }
    }

    /** A lengthened wait takes short steps, so that a stall of the judge uses up only one of them. */
    private void waitQuietly() {
        if (waitFactor.isEmpty()) {
            sleep(quietPeriod());
            return;
        }
        long usualSteps = quietPeriod().dividedBy(WAIT_STEP);
        for (int step = 0; step < usualSteps * waitFactor.get().getAsDouble(); step++) {
            sleep(WAIT_STEP);
        }
    }

    /** Stages that require recovery state their own deadlines. */
    private Duration quietPeriod() {
        FaultLog faults = engine.faults().log();
        boolean hadDelays =
                faults.strikes(Fault.SPIKE) + faults.strikes(Fault.REORDERING) + faults.strikes(Fault.SLOW) > 0;
        boolean isLenient =
                trial.stress().filter(stress -> !stress.requiresRecovery()).isPresent();
        return hadDelays && isLenient ? QUIET_PERIOD_AFTER_DELAYS : QUIET_PERIOD;
    }

    private void failToInitialise(String node, RpcError error) {
        failToStart(node + " could not be initialised: " + error.getMessage(), error);
    }

    private void failToSetUp(RpcError error) {
        String text = "the workload could not be set up: " + error.getMessage()
                + "; every node must reply to this setup message, even if it ignores the contents";
        if (error.code() == RpcError.TIMEOUT && trial.options().latencyMillis() >= HIGH_LATENCY_MILLIS) {
            text += ". The message may also be queued behind a slow one, as in Maelstrom: try a lower --latency";
        }
        failToStart(text, error);
    }

    private void failToStart(String text, RpcError error) {
        if (error.code() == RpcError.TIMEOUT) {
            startUpTimeouts.add(text);
        }
        engine.incidents().fail(text);
    }

    /** Returns a nemesis that has started the trial's faults. */
    Nemesis startFaults() {
        var nemesis = new Nemesis(engine, this::restart);
        if (trial.faults().isPresent()) {
            nemesis.start(trial.faults().get());
        } else {
            nemesis.start(trial.randomFaults(), trial.faultPeriod());
            if (!trial.faultPeriod().equals(trial.options().timeLimit())) {
                engine.loop().after(trial.faultPeriod().toNanos(), () -> endFaultPeriod(nemesis));
            }
        }
        return nemesis;
    }

    private void endFaultPeriod(Nemesis nemesis) {
        Duration rest = trial.options().timeLimit().minus(trial.faultPeriod());
        trial.stress()
                .flatMap(stress -> stress.laterFaults(trial.options().faults(), trial.spared()))
                .ifPresentOrElse(faults -> nemesis.switchTo(faults, rest), nemesis::stop);
    }

    /** Runs the clients' operations until the time limit, waits for the last of them, and ends the faults. */
    void runOperations(Nemesis nemesis) {
        Options options = trial.options();
        if (trial.script().isPresent()) {
            dispatcher.follow(trial.script().get(), options.timeLimit());
        } else {
            Counters before = counters();
            dispatcher.generate(options.timeLimit());
            busiest = Optional.of(counters().busiestSince(before));
        }
        nemesis.stop();
    }

    /** Reads the counters at a moment when no operation is open. */
    private Counters counters() {
        return Counters.of(engine, engine.loop().nanoTime() - mainPhaseStartNanos, 0);
    }

    /** Starts a crashed node, and repeats the messages that it got before the first operation. */
    void restart(String node) {
        clients.restart(node);
    }

    private void sleep(Duration duration) {
        Loop.Await<Void> passed = engine.loop().await(this);
        engine.loop().after(duration.toNanos(), () -> passed.complete(null));
        passed.get();
    }

    Engine engine() {
        return engine;
    }

    Workload<A> workload() {
        return workload;
    }

    Trial trial() {
        return trial;
    }

    /** Returns null before all nodes are initialised. */
    Dispatcher<A> dispatcher() {
        return dispatcher;
    }

    Optional<LoadRun<A>> openLoop() {
        return dispatcher == null ? Optional.empty() : dispatcher.openLoop();
    }

    /** Whether the run ended because the nodes did not sustain the rate of its open loop. */
    boolean abandonedLoad() {
        return openLoop().filter(LoadRun::wasAbandoned).isPresent();
    }

    /** Returns the busiest node or store of a generated load that has ended. */
    Optional<Busiest> busiest() {
        return busiest;
    }

    /** Whether a node's failure, the budget or an overload ended the run before the clients had their last replies. */
    boolean wasCutShort() {
        return !isComplete
                && (engine.incidents().hasFailures()
                        || violation().isPresent()
                        || endedOverBudget()
                        || abandonedLoad());
    }

    /** Returns the failure with which the first client gave up its final reads, if all clients gave them up. */
    Optional<Op<A>> unfinishedFinalRead() {
        History<A> history = history();
        var lastByThread = new LinkedHashMap<Integer, Op<A>>();
        for (Op<A> op :
                history.ops().subList(history.finalPhase(), history.ops().size())) {
            lastByThread.put(op.process() % trial.options().concurrency(), op);
        }
        boolean haveAllFailed = lastByThread.values().stream().allMatch(op -> op.error() != null);
        return lastByThread.values().stream().filter(_ -> haveAllFailed).findFirst();
    }

    boolean isComplete() {
        return isComplete;
    }

    /** Returns the time on the engine's clock at which the history's clock starts. */
    long originNanos() {
        return originNanos;
    }

    /** Returns the time on the history's clock at which the main phase starts. */
    long setUpNanos() {
        return Math.max(0, mainPhaseStartNanos - originNanos);
    }

    /** Returns the texts of the failures that are timeouts of {@code init} or of a set-up message. */
    Set<String> startUpTimeouts() {
        return startUpTimeouts;
    }

    /** Whether {@code clientId} runs operations at present, as opposed to setting up a node. */
    boolean isWorker(String clientId) {
        return clients != null && clients.hasClient(clientId);
    }

    /** Returns observations about the run that do not affect its verdict. */
    List<String> remarks() {
        boolean hadFaults = engine.faults().log().hasHeldUp();
        Optional<String> errors = engine.network().traffic().errors().remark(hadFaults);
        return Stream.concat(remarks.stream(), errors.stream()).toList();
    }

    /** See {@link Liveness#anomalies}. */
    List<Anomaly> livenessAnomalies(Set<String> reported) {
        return clients == null ? List.of() : clients.liveness().anomalies(reported);
    }

    /** See {@link Workload#checkProgress}. */
    List<Anomaly> unfinishedWork() {
        return isComplete ? workload.checkProgress(clients.history(), trial.options(), appliedFaults()) : List.of();
    }

    /** See {@link Liveness#missedFailover}. */
    Optional<Anomaly> missedFailover() {
        return clients == null
                ? Optional.empty()
                : clients.liveness().missedFailover(workload, trial.options(), clients.history(), appliedFaults());
    }

    History<A> history() {
        History<A> history = clients == null ? new History<>(List.of()) : clients.history();
        return history.with(log.installations());
    }

    /** Returns the first lines of the nodes' logs. */
    List<String> log() {
        return log.lines();
    }

    /** See {@link Liveness#silentNode}. */
    Optional<String> silentNode() {
        return clients == null ? Optional.empty() : clients.liveness().silentNode();
    }

    /** Returns the faults that had an effect, with times that count from the start of the main phase. */
    FaultSchedule appliedFaults() {
        return engine.faults().log().schedule(mainPhaseStartNanos);
    }

    /** Returns the anomaly for replies that clients could not read. */
    Optional<Anomaly> malformed() {
        return clients == null ? Optional.empty() : clients.malformed();
    }

    /** Returns how many operations of each type failed while their node was down or paused. */
    Map<String, Long> excused() {
        return clients == null ? Map.of() : clients.excused();
    }
}
