package bench.run;

import bench.checker.Anomaly;
import bench.source.Hazard;
import bench.source.Nodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.function.Supplier;
import node.Loop;
import node.Node;
import sim.event.Recorder;
import sim.explore.Scheduler;

/** Runs a trial in virtual time: the same nodes, options and seed give the same history, byte for byte, anywhere. */
public final class Simulation {
    /** The type of a note that no history shows: a node's source looks as if one seed could give many. */
    public static final String HAZARD = "hazard";

    /** The type of an anomaly that no one history shows: another run of the same seed gave another. */
    public static final String NOT_DETERMINISTIC = "not deterministic";

    /** The type of a note that a stock JBang would refuse the source. */
    public static final String JBANG_FAILS = "jbang run fails";

    private static final String TWO = "the same seed gave two different ";

    private final Supplier<? extends Node> nodes;
    private final Trial trial;
    private final long seed;
    private Recorder recorder = Recorder.NONE;
    private MessageBudget budget = MessageBudget.UNLIMITED;
    private Consumer<Loop> beforeStart = _ -> {};
    private OptionalDouble waitFactor = OptionalDouble.empty();

    /**
     * @param nodes makes a node under test, once for each
     * @param seed decides everything that is left to chance
     */
    public Simulation(Supplier<? extends Node> nodes, Trial trial, long seed) {
        this.nodes = nodes;
        this.trial = trial;
        this.seed = seed;
    }

    /** Whether this is a flaw of the source, whatever happens in one run. */
    public static boolean isOfTheSource(Anomaly anomaly) {
        return List.of(HAZARD, NOT_DETERMINISTIC, JBANG_FAILS).contains(anomaly.type());
    }

    /** Reports the run's events to a recorder, such as a trace. That does not change the run. */
    public Simulation recordedBy(Recorder newRecorder) {
        recorder = newRecorder;
        return this;
    }

    /** Stops the run when its nodes have spent this budget. */
    public Simulation within(MessageBudget newBudget) {
        budget = newBudget;
        return this;
    }

    /** Makes the quiet period, and the time for the final operations, this many times as long. */
    public Simulation withFinalWait(double factor) {
        waitFactor = OptionalDouble.of(factor);
        return this;
    }

    /** Gives {@code listener} the run's loop, with which another thread can {@linkplain Loop#cancel cancel} it. */
    public Simulation beforeStart(Consumer<Loop> listener) {
        beforeStart = listener;
        return this;
    }

    /** Makes the run, and judges it. */
    public Outcome run() {
        return OutOfMemory.guard(seed, trial, () -> Optional.of(runUnguarded())).orElseThrow();
    }

    private Outcome runUnguarded() {
        if (trial.schedule().isPresent()) {
            return runScheduled(trial.schedule().get().scheduler(recorder));
        }
        var engine = Engines.seeded(nodes, trial, seed, recorder);
        beforeStart.accept(engine.loop());
        var run = WorkloadRun.of(engine, trial);
        run.stayWithin(budget);
        waitFactor.ifPresent(factor -> run.lengthenFinalWait(() -> factor));
        Engines.run(engine, () -> run.run(() -> run.runOperations(run.startFaults())));
        return Opinions.outcome(seed, run);
    }

    /**
     * A run in which {@code scheduler} decides what the trial's schedule would.
     *
     * @return nothing where it was abandoned
     */
    public Optional<Outcome> explore(Scheduler scheduler) {
        return OutOfMemory.guard(seed, trial, () -> {
            var outcome = runScheduled(scheduler);
            return scheduler.wasAbandoned() ? Optional.empty() : Optional.of(outcome);
        });
    }

    private Outcome runScheduled(Scheduler scheduler) {
        beforeStart.accept(scheduler);
        var engine = Engines.scheduled(nodes, trial, seed, scheduler, recorder);
        var run = WorkloadRun.of(engine, trial);
        Engines.run(engine, () -> run.run(() -> new Waves<>(run, scheduler).run()));
        return Opinions.outcome(seed, run);
    }

    /**
     * As {@link #run}, twice, to see that nothing but the seed decides: a node may have its own clock, chance or threads. What in
     * its source looks like that is told too, since two runs may agree by luck. The second run is one of classes loaded anew, so
     * that they do not agree just because one JVM has one identity hash for each constant of an enum.
     */
    public static Outcome runTwice(Nodes nodes, Trial trial, long seed, MessageBudget budget) {
        var once = new Simulation(nodes, trial, seed).within(budget).run();
        boolean isCutShort = once.hasNodeFailure() || MessageBudget.stopped(once);
        var again = isCutShort
                ? once
                : new Simulation(nodes.reloader().get(), trial, seed)
                        .within(budget)
                        .run();
        boolean isOverfull = OutOfMemory.ended(again); // there was no room for two: that is no difference between them
        var difference = isOverfull ? Optional.<String>empty() : difference(once, again);
        if (isOverfull && once.verdict() != Verdict.FAIL) once = again;
        once = withHazards(once, nodes.hazards(), trial);
        return difference.isPresent() ? once.with(notDeterministic(difference.get(), nodes)) : once;
    }

    /** @param what of which one seed gave two, in the plural */
    public static Anomaly notDeterministic(String what, Supplier<? extends Node> nodes) {
        var hazards = nodes instanceof Nodes ofSource ? ofSource.hazards() : List.<String>of();
        return Anomaly.fails(NOT_DETERMINISTIC, 1, TWO + what + ": " + cause(hazards));
    }

    /** What no two runs of a seed may differ in. Traffic is more than a history shows, and verdicts depend on it. */
    private static Optional<String> difference(Outcome one, Outcome other) {
        if (!one.history().equals(other.history())) return Optional.of("histories");
        return one.stats().hasSameCounts(other.stats()) ? Optional.empty() : Optional.of("numbers of messages");
    }

    /** {@code outcome}, and a note of what is wrong with the source by its looks, if anything is. */
    public static Outcome withHazards(Outcome outcome, List<String> hazards, Trial trial) {
        return hazards.isEmpty() ? outcome : outcome.with(hazard(hazards, trial));
    }

    private static Anomaly hazard(List<String> hazards, Trial trial) {
        var shown = new ArrayList<>(hazards);
        shown.addFirst("the source does something that is unsafe in a node:");
        var anomaly = Anomaly.warns(HAZARD, hazards.size(), String.join("\n        ", shown));
        return trial.strictness().apply(anomaly);
    }

    private static String cause(List<String> hazards) {
        // Statics are none: they are each node's own here too.
        var causes = hazards.stream()
                .filter(hazard -> !hazard.endsWith(Hazard.STATIC.toString()))
                .toList();
        return causes.isEmpty()
                ? "use only now(), random() and every() for time and randomness, and do not depend on identity hash"
                        + " codes, such as the iteration order of a HashMap with enum keys"
                : "the likely cause is that " + causes.getFirst();
    }
}
