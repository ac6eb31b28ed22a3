package bench.shrink;

import bench.checker.Anomaly.Severity;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Schedule;
import bench.run.Script;
import bench.run.Script.Cue;
import bench.run.Stress;
import bench.run.Symptom;
import bench.run.Trial;
import bench.steps.Violation;
import bench.workload.Options;
import bench.workload.Options.LatencyDist;
import bench.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import sim.event.Event;
import sim.event.Trace;
import sim.event.Undisturbed;
import sim.explore.Mishap;
import sim.fault.Act;
import sim.fault.Fault;
import sim.fault.NodeChange;

/**
 * Finds the smallest run that it can in which a node fails as it did in a large one: the same anomaly, with fewer nodes, less
 * time, fewer operations and fewer faults. What is tried in which order depends on nothing but the failure, so the same failure
 * always shrinks to the same run.
 */
public final class Shrinker {
    /** A way to run a trial; the trace, where it is not null, is told what happens. */
    @FunctionalInterface
    public interface Runner {
        Outcome run(Trial trial, long seed, Trace trace);
    }

    /** What a runner throws where it gives up a run: none is tried after that. An error, since it ends a loop. */
    public static final class Abandoned extends Error {
        private static final long serialVersionUID = 1;
    }

    private static final long MOST_MESSAGES = 1_000_000; // over all runs: what they cost, whatever the machine
    private static final long MESSAGES_WORTH_OF_A_RUN = 50;
    private static final int FEWEST_OPERATIONS = 4;
    private static final int MOST_OPERATIONS = 256; // of a run that is looked for; a larger one is cut down instead
    private static final int SEEDS_TIMES_OPERATIONS = 200;
    private static final int MOST_SEEDS = 30;
    private static final int FEW_SEEDS = 10;
    private static final int FEW_CUES = 10;
    private static final int RARE_RACE_OPERATIONS = 1_000;
    private static final int RARE_RACE_SEEDS = 100;

    /** The explanation of a broken invariant picks its own events, so a minimal run is worth less there. */
    private static final long MOST_MESSAGES_FOR_INVARIANT = 250_000;

    /** The story of a broken rule has only a few steps, however long its run is. */
    private static final long MOST_MESSAGES_FOR_RULE = 100_000;

    /** The tasks promise this many. In a smaller cluster, a correct node may never elect a leader. */
    private static final int FEWEST_CONSENSUS_NODES = 3;

    /** Faults come and go by shares of the run's time; in no time at all they would never end. */
    private static final Duration SHORTEST_WITH_FAULTS = Duration.ofMillis(500);

    /** Longer than an operation takes that waits for nobody; timers have rounder periods, and would go off at the same times. */
    private static final Duration APART = Duration.ofMillis(1070);

    private record Run(Trial trial, long seed) {}

    private final Runner runner;
    private final String anomaly;
    private final Failure original;
    private final Optional<Symptom> symptom; // the same anomaly with another symptom is another failure
    private Optional<Boolean> failsThroughOneNode = Optional.empty(); // empty until it has been tried
    private final Set<Run> refuted = new HashSet<>(); // what does not fail need not be tried again
    private volatile boolean stopped;
    private boolean needsUndisturbed; // an operation has to fail that no fault was in the way of
    private Failure best;
    private int runs;
    private long messages;
    private boolean isCutShort;

    /** @param anomaly the type of what has to fail */
    public Shrinker(Runner runner, String anomaly, Failure original) {
        this.runner = runner;
        this.anomaly = anomaly;
        this.original = original;
        this.symptom = original.outcome().anomalies().stream()
                .filter(found -> found.type().equals(anomaly))
                .findFirst()
                .flatMap(Symptom::of);
        this.best = original;
    }

    /** Lets {@link #shrink} give soon what it has found by then. May be called from any thread. */
    public void stop() {
        stopped = true;
    }

    /** How many runs it has taken. */
    public int runs() {
        return runs;
    }

    private boolean isOver() {
        return stopped || isCutShort;
    }

    /** Whether it had to end before it had tried to leave out all that is left. */
    public boolean isCutShort() {
        return isCutShort;
    }

    /**
     * Whether it was tried without each operation and each fault, and did not fail then. Where a schedule leads, several
     * operations begin at once whether that is needed or not: such a run has races that do no harm.
     */
    public boolean isMinimal() {
        boolean isAlone =
                best.trial().script().filter(script -> script.cues().size() < 2).isPresent();
        return !isCutShort && (best.trial().schedule().isEmpty() || isAlone);
    }

    /** The smallest failure that is found. */
    public Failure shrink() {
        try {
            return best.trial().schedule().isPresent() ? shrinkScheduled() : shrinkSeeded();
        } catch (Abandoned e) {
            isCutShort = true;
            return best;
        }
    }

    private Failure shrinkSeeded() {
        if (mayLoseSome()) {
            var trace = Trace.withoutStates();
            needsUndisturbed = failsUndisturbed(runner.run(best.trial(), best.seed(), trace), trace);
        }
        // A node may both lose updates and read stale values. A small run must not swap the first bug for the second.
        if (readsFromStore() && !best.trial().areStoresCurrent())
            fails(best.trial().withCurrentStores(), best.seed());
        lookForSmallRun();
        lookForDelayedRun();
        var script = Script.of(best.outcome().history(), options());
        var complete = Script.ofMainPhase(best.outcome().history(), options());
        boolean isScripted = failsWithSomeSeed(best.trial().with(script), MOST_SEEDS)
                || fails(best.trial().with(complete), best.seed());
        if (!isScripted) return best;
        int fewest = Integer.MAX_VALUE;
        Failure before;
        do { // what one round has left out or simplified may let the next one leave out more
            before = best;
            calm();
            cues(cues -> fails(best.trial().with(new Script(cues)), best.seed()));
            spare();
            useFewerNodes();
            spread();
            // By many seeds. Where the last round has done so it seldom finds more, and would be a quarter of all runs.
            if (cues().size() < fewest && cues().size() <= FEW_CUES)
                cues(cues -> failsStill(best.trial().with(new Script(cues))));
            fewest = cues().size();
            simplify(best.trial().workload());
            tidy();
        } while (best != before);
        nameValues(best.trial().workload());
        return best;
    }

    private boolean readsFromStore() {
        return best.outcome().stats().serverMessagesByType().containsKey("read");
    }

    /** Whether a few operations may fail, as those do that a fault hits: they are not what is wrong. */
    private boolean mayLoseSome() {
        var options = options();
        return anomaly.equals("unavailable")
                && options.availability() < 1
                && (options.partition() || !options.faults().isEmpty());
    }

    private static boolean failsUndisturbed(Outcome outcome, Trace trace) {
        var undisturbed = Undisturbed.in(trace.events());
        return outcome.history().operations().stream()
                .anyMatch(operation -> !operation.isOk()
                        && undisturbed.contains(operation.invocation().index()));
    }

    private boolean fails(Trial trial, long seed) {
        if (isCutShort || !trial.workload().canRun(trial.options())) return false;
        var run = new Run(trial, seed);
        if (refuted.contains(run)) return false;
        isCutShort = stopped || messages > maxMessages();
        if (isCutShort) return false;
        var trace = needsUndisturbed ? Trace.withoutStates() : null;
        var outcome = runner.run(trial, seed, trace);
        runs++;
        messages += outcome.stats().allMessages() + MESSAGES_WORTH_OF_A_RUN;
        boolean fails = hasSameAnomaly(outcome)
                && !breaksInvariantLater(outcome)
                && (trial.options().nodeCount() > 1 || failsThroughOneNode());
        if (fails && needsUndisturbed) fails = failsUndisturbed(outcome, trace);
        if (fails) best = new Failure(trial, outcome);
        else refuted.add(run);
        return fails;
    }

    /** A broken invariant ends its run. With less in its plan, a run may fail later, and so be the larger one. */
    private boolean breaksInvariantLater(Outcome outcome) {
        return isOfInvariant() && steps(outcome) > steps(best.outcome());
    }

    private static long steps(Outcome outcome) {
        return outcome.stats().invocations() + outcome.faults().entries().size();
    }

    private long maxMessages() {
        if (original.outcome().violation().isPresent()) {
            return MOST_MESSAGES_FOR_RULE;
        }
        return isOfInvariant() ? MOST_MESSAGES_FOR_INVARIANT : MOST_MESSAGES;
    }

    private boolean isOfInvariant() {
        return symptom.orElse(null) instanceof Symptom.BrokenInvariant;
    }

    private boolean hasSameAnomaly(Outcome outcome) {
        boolean breaksSameRule = outcome.violation()
                .map(Violation::rule)
                .equals(original.outcome().violation().map(Violation::rule));
        return breaksSameRule
                && outcome.anomalies().stream()
                        .anyMatch(found -> found.type().equals(anomaly)
                                && found.severity() == Severity.FAILS
                                && Symptom.of(found).equals(symptom));
    }

    /**
     * Returns whether the original run also fails when all its clients talk to the same node. If not, the failure is
     * between nodes, and a cluster of one node that fails has another bug, such as a division by the number of peers.
     */
    private boolean failsThroughOneNode() {
        var options = original.trial().options();
        int nodes = options.nodeCount();
        if (nodes == 1 || original.trial().schedule().isPresent()) {
            return true;
        }
        if (failsThroughOneNode.isEmpty()) {
            var cues = Script.of(original.outcome().history(), options).cues().stream()
                    .map(cue -> new Cue(cue.timeNanos(), cue.thread() / nodes * nodes, cue.action()))
                    .toList();
            var outcome = runner.run(original.trial().with(new Script(cues)), original.seed(), null);
            runs++;
            failsThroughOneNode = Optional.of(hasSameAnomaly(outcome));
        }
        return failsThroughOneNode.get();
    }

    private Options options() {
        return best.trial().options();
    }

    /** The seed it failed with first: then the smaller run is most like the larger one. */
    private boolean failsWithSomeSeed(Trial trial, int seeds) {
        return LongStream.concat(LongStream.of(best.seed()), LongStream.rangeClosed(1, seeds))
                .distinct()
                .anyMatch(seed -> fails(trial, seed));
    }

    /**
     * As {@link #failsWithSomeSeed}, for what is small already. A fault that has to strike one certain message seldom does, and a
     * run of few operations costs little: so it gets more seeds.
     */
    private boolean failsStill(Trial trial) {
        int seeds = SEEDS_TIMES_OPERATIONS / Math.max(1, cues().size());
        return failsWithSomeSeed(trial, options().faults().isEmpty() ? FEW_SEEDS : Math.clamp(seeds, FEW_SEEDS, 100));
    }

    // ---- a run in which a schedule says what happens when ----

    private Failure shrinkScheduled() {
        var workload = best.trial().workload();
        var script = Script.draw(workload, options(), best.seed(), schedule().operations());
        if (!fails(best.trial().with(script), best.seed())) return best;
        Failure before;
        do {
            before = best;
            // The last ones first: what happens before them stays as it was.
            DeltaDebugging.minimize(
                    cues().reversed(),
                    cues -> failsInSomeOrder(best.trial().with(new Script(cues.reversed()))),
                    this::isOver);
            if (!(schedule().mishap() instanceof Mishap.None))
                failsInSomeOrder(best.trial().with(schedule().with(new Mishap.None())));
            var kept = schedule();
            DeltaDebugging.minimize(
                    kept.unusual(), some -> fails(best.trial().with(kept.usualBut(some)), best.seed()), this::isOver);
        } while (best != before);
        return best;
    }

    private Schedule schedule() {
        return best.trial().schedule().orElseThrow();
    }

    /** Where something is left out, what is to be chosen comes sooner. */
    private boolean failsInSomeOrder(Trial trial) {
        var schedule = trial.schedule().orElseThrow();
        var choices = schedule.choices();
        return IntStream.rangeClosed(0, choices.size())
                .mapToObj(sooner -> schedule.with(choices.subList(sooner, choices.size())))
                .anyMatch(other -> fails(trial.with(other), best.seed()));
    }

    // ---- a small run of the same kind ----

    /** Most failures need little: so we look among the smallest runs first, and cut down the large one only where none fails. */
    private void lookForSmallRun() {
        var options = options();
        double operations = options.rate() * options.timeLimit().toNanos() / 1e9;
        for (double fewer = FEWEST_OPERATIONS; fewer < Math.min(operations, MOST_OPERATIONS); fewer *= 4) {
            int seeds = (int) Math.clamp(SEEDS_TIMES_OPERATIONS / fewer, 1, MOST_SEEDS);
            int sparserSeeds = isOfInvariant() ? 1 : seeds; // full-length runs would use up its smaller budget
            for (int nodes : fewerNodes(options)) {
                int threads = nodes * threadsPerNode(options);
                var shorter =
                        options.scaledTo(nodes, threads, options.rate(), atLeast(seconds(fewer / options.rate())));
                if (failsWithSomeSeed(best.trial().with(shorter), seeds)) return;
                var sparser =
                        options.scaledTo(nodes, threads, options.rate() * fewer / operations, options.timeLimit());
                if (failsWithSomeSeed(best.trial().with(sparser), sparserSeeds)) return;
            }
        }
    }

    /**
     * A rare race needs one message to be much slower than the others, which happens by itself only in a long run. In a
     * short run with delayed messages it is common.
     */
    private void lookForDelayedRun() {
        var options = options();
        boolean isLarge = best.outcome().stats().invocations() > RARE_RACE_OPERATIONS;
        boolean hasFaults = options.partition() || !options.faults().isEmpty();
        if (isLarge && !hasFaults && !anomaly.equals("unavailable")) {
            var timeLimit = seconds(MOST_OPERATIONS / options.rate());
            var delayed = options.scaledTo(options.nodeCount(), options.concurrency(), options.rate(), timeLimit)
                    .struckBy(false, EnumSet.of(Fault.REORDERING));
            failsWithSomeSeed(best.trial().with(delayed), RARE_RACE_SEEDS);
        }
    }

    /** A crash takes from a single node all there is, whoever wrote it: that would be another failure. */
    private int[] fewerNodes(Options options) {
        List<List<String>> groups = best.trial().workload().groups(options);
        if (groups.size() > 1) {
            return IntStream.of(groups.get(0).size() + groups.get(1).size(), options.nodeCount())
                    .distinct()
                    .toArray();
        }
        int forCrashes = options.faults().contains(Fault.CRASH) ? 2 : 1;
        int fewest = Math.min(options.nodeCount(), isOfConsensusStage() ? FEWEST_CONSENSUS_NODES : forCrashes);
        return IntStream.of(1, 2, 3, options.nodeCount())
                .filter(nodes -> nodes >= fewest && nodes <= options.nodeCount())
                .distinct()
                .toArray();
    }

    private boolean isOfConsensusStage() {
        return original.outcome().violation().isPresent()
                || original.trial().stress().filter(Stress::requiresRecovery).isPresent();
    }

    private static int threadsPerNode(Options options) {
        return Math.max(1, options.concurrency() / options.nodeCount());
    }

    private Duration atLeast(Duration timeLimit) {
        boolean tooShort = !options().faults().isEmpty() && timeLimit.compareTo(SHORTEST_WITH_FAULTS) < 0;
        return tooShort ? SHORTEST_WITH_FAULTS : timeLimit;
    }

    private static Duration seconds(double seconds) {
        return Duration.ofNanos((long) (seconds * 1e9));
    }

    // ---- the same run with something left out ----

    private Script script() {
        return best.trial().script().orElseThrow();
    }

    private List<Cue> cues() {
        return script().cues();
    }

    private void cues(Predicate<List<Cue>> fails) {
        DeltaDebugging.minimize(cues(), fails, this::isOver);
    }

    /** Fewer kinds of faults, and no store that shows an old state where it takes none. */
    private void calm() {
        var options = options();
        if (!best.trial().areStoresCurrent()) fails(best.trial().withCurrentStores(), best.seed());
        if (options.partition()) fails(best.trial().with(options.struckBy(false, options.faults())), best.seed());
        for (var fault : options.faults()) {
            var others = EnumSet.copyOf(options().faults());
            others.remove(fault);
            fails(best.trial().with(options().struckBy(options().partition(), others)), best.seed());
        }
    }

    /** Fewer faults. */
    private void spare() {
        var trace = Trace.withoutStates();
        runner.run(best.trial(), best.seed(), trace);
        var acts = trace.events().stream()
                .map(event -> switch (event) {
                    case Event.Began(long time, Act act) -> act;
                    case Event.Befell(long time, int message, Act act) -> act;
                    default -> null;
                })
                .filter(Objects::nonNull)
                .filter(act -> NodeChange.of(act.effect()).isEmpty()) // an operation has made those
                .distinct()
                .toList();
        var spared = best.trial().spared();
        Predicate<List<Act>> fails = needed -> {
            var more = new HashSet<>(acts);
            needed.forEach(more::remove);
            more.addAll(spared);
            return fails(best.trial().sparing(more), best.seed());
        };
        DeltaDebugging.minimize(acts, fails, this::isOver);
    }

    private void useFewerNodes() {
        var options = options();
        int most = threadsPerNode(options);
        for (int nodes : fewerNodes(options))
            for (int perNode = 1; perNode <= most; perNode++)
                if (nodes * perNode < options().concurrency() && failsStill(withThreads(nodes, nodes * perNode)))
                    return;
    }

    private Trial withThreads(int nodes, int threads) {
        var options = options();
        var cues = cues().stream()
                .map(cue -> new Cue(cue.timeNanos(), cue.thread() % threads, cue.action()))
                .toList();
        return best.trial()
                .with(options.scaledTo(nodes, threads, options.rate(), options.timeLimit()))
                .with(new Script(cues));
    }

    /** One operation after the other: what fails then is no matter of who was faster. */
    private void spread() {
        var spread = oneAfterAnother(best.trial(), best.trial().script().orElseThrow());
        if (cues().size() > 1
                && cues().size() <= FEW_CUES
                && !spread.script().equals(best.trial().script())) failsStill(spread);
    }

    /** Returns a trial without a schedule in which the operations of {@code script} start about a second apart. */
    public static Trial oneAfterAnother(Trial trial, Script script) {
        var cues = new ArrayList<Cue>();
        for (var cue : script.cues()) {
            cues.add(new Cue(cues.size() * APART.toNanos(), cue.thread(), cue.action()));
        }
        var options = trial.options();
        var end = APART.multipliedBy(cues.size());
        return new Trial(
                trial.workload(),
                options.scaledTo(options.nodeCount(), options.concurrency(), options.rate(), end),
                trial.limits(),
                Optional.of(new Script(cues)),
                Optional.empty(),
                trial.faults(),
                trial.spared(),
                trial.areStoresCurrent(),
                trial.strictness(),
                trial.stress());
    }

    /** Replaces each action by the simplest form with which the run still fails. */
    private <A> void simplify(Workload<A> workload) {
        for (int i = 0; i < cues().size(); i++) {
            int index = i;
            Set<A> tried = new HashSet<>(); // a workload's simplifications may go in a circle
            boolean simpler = true;
            while (simpler) {
                A current = script().actions(workload).get(index);
                tried.add(current);
                simpler = workload.simplify(current).stream()
                        .filter(action -> !tried.contains(action))
                        .anyMatch(action -> failsStill(withAction(index, action)));
            }
        }
    }

    private Trial withAction(int index, Object action) {
        var cues = new ArrayList<>(cues());
        cues.set(index, new Cue(cues.get(index).timeNanos(), cues.get(index).thread(), action));
        return best.trial().with(new Script(cues));
    }

    private <A> void nameValues(Workload<A> workload) {
        List<A> actions = script().actions(workload);
        Script distinct = script().withActions(workload.withDistinctValues(actions));
        if (distinct.equals(script()) || fails(best.trial().with(distinct), best.seed())) {
            return;
        }
        Script recognisable = script().withActions(
                        actions.stream().map(workload::withRecognisableValue).toList());
        if (!recognisable.equals(script())) {
            fails(best.trial().with(recognisable), best.seed());
        }
    }

    /** The same, easier to read: it begins at 0, ends when it is over, and messages take the same time, or none. */
    private void tidy() {
        if (cues().isEmpty()) return;
        long firstNanos = cues().getFirst().timeNanos();
        var earlier = cues().stream()
                .map(cue -> new Cue(cue.timeNanos() - firstNanos, cue.thread(), cue.action()))
                .toList();
        if (firstNanos > 0) failsStill(best.trial().with(new Script(earlier)));
        var options = options();
        var end = atLeast(Duration.ofNanos(cues().getLast().timeNanos() + 1));
        if (options.timeLimit().compareTo(end) > 0)
            failsStill(best.trial()
                    .with(options.scaledTo(options.nodeCount(), options.concurrency(), options.rate(), end)));
        if (options().latencyMillis() > 0)
            failsStill(best.trial().with(options().delayedBy(0, LatencyDist.CONSTANT)));
        if (options().latencyDist() != LatencyDist.CONSTANT)
            failsStill(best.trial().with(options().delayedBy(options().latencyMillis(), LatencyDist.CONSTANT)));
    }
}
