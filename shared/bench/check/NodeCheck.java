package bench.check;

import bench.checker.Anomaly;
import bench.explain.Investigation.Found;
import bench.report.StageResult;
import bench.report.Table;
import bench.run.Judge;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Seeds;
import bench.run.Simulation;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import bench.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/**
 * A target that is ready to be judged. This is the entry point for running a node over several seeds and explaining a
 * failure:
 *
 * {@snippet :
 * var check = NodeCheck.simulated(target, NodeSource.read(target.file()), trials);
 * var result = check.run(SeedPlan.untilFirstFailure(seeds), () -> {});
 * if (result.failed()) {
 *     check.explainer(table, false).explain(result, check.trials(), replay);
 * }
 * }
 */
public final class NodeCheck {
    /** Makes one run. */
    @FunctionalInterface
    public interface Runner {
        /**
         * Returns the outcome, or nothing if the run was interrupted.
         *
         * @param isFirstSeed whether to add the checks that one seed is enough for, such as determinism
         */
        Optional<Outcome> run(Workload<?> workload, Trial trial, long seed, boolean isFirstSeed);
    }

    /** A compiled node that runs in the simulator. */
    public record Simulated(NodeSource source, Nodes nodes) {}

    private final Target target;
    private final List<Trial> trials;
    private final Runner runner;
    private final Optional<Simulated> simulated;
    private final int seedsAtOnce;
    private volatile boolean stopped;
    private Optional<Explainer> lastExplainer = Optional.empty();

    private NodeCheck(
            Target target, List<Trial> trials, Runner runner, Optional<Simulated> simulated, int seedsAtOnce) {
        this.target = target;
        this.trials = List.copyOf(trials);
        this.runner = runner;
        this.simulated = simulated;
        this.seedsAtOnce = seedsAtOnce;
    }

    /**
     * Compiles {@code source} for the simulator. Seeds run on all cores, and the first one runs twice to check that
     * the node is deterministic.
     *
     * @throws SourceProblem if the source does not compile or has no node
     */
    public static NodeCheck simulated(Target target, NodeSource source, List<Trial> trials) throws SourceProblem {
        var nodes = load(target, source);
        Runner runner = (workload, trial, seed, isFirstSeed) -> Optional.of(
                isFirstSeed
                        ? Simulation.runTwice(nodes, workload, trial, seed)
                        : Simulation.run(nodes, workload, trial, seed));
        int cores = Runtime.getRuntime().availableProcessors();
        return new NodeCheck(target, trials, runner, Optional.of(new Simulated(source, nodes)), cores);
    }

    /** Starts each node as a process, and runs up to {@code seedsAtOnce} seeds side by side. */
    public static NodeCheck processes(Target target, ProcessRunner runner, List<Trial> trials, int seedsAtOnce) {
        return new NodeCheck(target, trials, runner, Optional.empty(), seedsAtOnce);
    }

    /** Runs in real time: one seed at a time, and without explanations. */
    public static NodeCheck realTime(Target target, List<Trial> trials, Runner runner) {
        return new NodeCheck(target, trials, runner, Optional.empty(), 1);
    }

    /**
     * Compiles and loads {@code source}.
     *
     * @throws SourceProblem if that fails, or if a stage's own solution may not be deterministic
     */
    public static Nodes load(Target target, NodeSource source) throws SourceProblem {
        var nodes = source.load();
        if (target.isAnswer() && !nodes.hazards().isEmpty()) {
            throw new SourceProblem("a stage's solution must be deterministic, so that a seed can replay it:\n    "
                    + String.join("\n    ", nodes.hazards())
                    + "\nTo get a warning instead, name the file by its path.");
        }
        return nodes;
    }

    /** Returns a check whose very first outcome also has {@code anomaly}. */
    public NodeCheck reporting(Anomaly anomaly) {
        Runner amended = (workload, trial, seed, isFirstSeed) -> runner.run(workload, trial, seed, isFirstSeed)
                .map(outcome -> isFirstSeed && trials.indexOf(trial) <= 0 ? outcome.with(anomaly) : outcome);
        return new NodeCheck(target, trials, amended, simulated, seedsAtOnce);
    }

    /** Returns a check that makes other runs of the same node, without compiling it again. */
    public NodeCheck with(List<Trial> otherTrials) {
        return new NodeCheck(target, otherTrials, runner, simulated, seedsAtOnce);
    }

    /** Returns a check that treats its first seed like any other, for a node that has had those checks already. */
    public NodeCheck withoutFirstSeedChecks() {
        Runner plain = (workload, trial, seed, _) -> runner.run(workload, trial, seed, false);
        return new NodeCheck(target, trials, plain, simulated, seedsAtOnce);
    }

    public Target target() {
        return target;
    }

    public List<Trial> trials() {
        return trials;
    }

    public Optional<Simulated> simulated() {
        return simulated;
    }

    /** Returns what explains one failure of simulated nodes or of processes. */
    public Investigator investigator(Runnable afterEachRun) {
        return new Investigator(simulated, afterEachRun);
    }

    /**
     * Returns what prints the explanations of simulated nodes or of processes.
     *
     * @param withTrace whether to print every event of the explained run too
     */
    public Explainer explainer(Table table, boolean withTrace) {
        var explainer = new Explainer(table, this, withTrace);
        lastExplainer = Optional.of(explainer);
        return explainer;
    }

    /** Returns the run that this check's latest explainer has explained, if any. */
    public Optional<Found> explained() {
        return lastExplainer.flatMap(Explainer::explained);
    }

    /** Lets the runs in progress finish, and starts no more. May be called from any thread. */
    public void stop() {
        stopped = true;
    }

    public boolean wasStopped() {
        return stopped;
    }

    /**
     * Runs every trial with the seeds of {@code plan}. The result does not depend on the number of cores.
     *
     * @param afterEachRun called from any thread, also for runs that are skipped
     */
    public StageResult run(SeedPlan plan, Runnable afterEachRun) {
        long beganNanos = System.nanoTime();
        var runs = new ArrayList<List<Outcome>>();
        var remaining = plan;
        for (var trial : trials) {
            var outcomes = runSeeds(_ -> trial, UnaryOperator.identity(), remaining, afterEachRun);
            runs.add(outcomes);
            if (stopped || isFarOverLimits(runs.getFirst())) {
                break;
            }
            remaining = remaining.after(outcomes);
        }
        return result(runs, (System.nanoTime() - beganNanos) / 1e9);
    }

    /**
     * Runs a trial of its own for each seed of {@code plan}, in place of this check's trials.
     *
     * @param narrow removes from an outcome what such a run cannot prove
     */
    public StageResult run(
            LongFunction<Trial> trialOfSeed, UnaryOperator<Outcome> narrow, SeedPlan plan, Runnable afterEachRun) {
        long beganNanos = System.nanoTime();
        List<Outcome> outcomes = runSeeds(trialOfSeed, narrow, plan, afterEachRun);
        return result(List.of(outcomes), (System.nanoTime() - beganNanos) / 1e9);
    }

    /** Makes a single run of the first trial, with the checks of a first seed. */
    public Optional<Outcome> runOnce(long seed) {
        var trial = trials.getFirst();
        return runner.run(trial.workload(), trial, seed, true);
    }

    /** Returns the result that consists of {@code runs}: for each trial, the outcomes of its seeds. */
    public StageResult result(List<List<Outcome>> runs, double wallSeconds) {
        return new StageResult(target.name(), target.file().toString(), runs, wallSeconds);
    }

    /** Such runs are slow, and no further run would change the verdict. */
    private boolean isFarOverLimits(List<Outcome> firstTrial) {
        return trials.getFirst().limits().areFarExceeded(firstTrial.getLast());
    }

    private List<Outcome> runSeeds(
            LongFunction<Trial> trialOfSeed, UnaryOperator<Outcome> narrow, SeedPlan plan, Runnable afterEachRun) {
        Limits limits = trialOfSeed.apply(plan.seeds().getFirst()).limits();
        var lowestFailingSeed = new AtomicLong(Long.MAX_VALUE);
        var outcomes = Seeds.eachWithRoom(
                plan.seeds(),
                seedsAtOnce,
                seed -> {
                    Trial trial = trialOfSeed.apply(seed);
                    var outcome = runner.run(
                                    trial.workload(),
                                    trial,
                                    seed,
                                    seed == plan.seeds().getFirst())
                            .map(narrow);
                    if (outcome.isEmpty()) {
                        stop();
                    }
                    if (outcome.isPresent() && outcome.get().verdict() == Verdict.FAIL) {
                        lowestFailingSeed.accumulateAndGet(seed, Math::min);
                    }
                    return outcome.map(judged -> plan.trimmed(judged, lowestFailingSeed.get()));
                },
                outcome -> stopped || isLastNeeded(limits, plan, outcome.orElseThrow()),
                outcome -> !stopped && Judge.wasOverfull(outcome.orElseThrow()),
                afterEachRun);
        return outcomes.stream().flatMap(Optional::stream).toList();
    }

    private static boolean isLastNeeded(Limits limits, SeedPlan plan, Outcome outcome) {
        return plan.stopsAtFailure() && outcome.verdict() == Verdict.FAIL
                || outcome.hasNodeFailure()
                || plan.stopsFarOverLimits() && limits.areFarExceeded(outcome);
    }
}
