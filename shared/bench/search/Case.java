package bench.search;

import bench.run.Failure;
import bench.run.Opinion;
import bench.run.Outcome;
import bench.run.Schedule;
import bench.run.Simulation;
import bench.run.Trial;
import bench.run.Verdict;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import node.Node;
import sim.engine.Envelope;
import sim.event.Recorder;
import sim.explore.Chooser;
import sim.explore.Mishap;
import sim.explore.Scheduler;
import sim.explore.Step.Arrival;

/** A few operations and one mishap, of which every order is to be seen. Used by one thread at a time. */
final class Case {
    static final int DEPTH = 2;

    /**
     * What its runs have shown.
     *
     * @param isWhole whether every order has been seen that makes a difference, of those that a {@link Scheduler} lets happen.
     *     One that was abandoned because all that could come next is seen elsewhere is none of its own; this rests on {@link
     *     Dependence}, which tests hold against all choices there are.
     * @param isRestrained whether of orders in which only timers have part one was enough
     * @param orders how many were seen, each different from the others for somebody
     * @param gambles runs at random
     * @param missed the chance that a bug that needs {@link #DEPTH} steps in their order was not seen at random
     * @param runs how many there were
     * @param endless how many of them were given up since they never went quiet
     */
    record Seen(
            boolean isWhole, boolean isRestrained, long orders, long gambles, double missed, long runs, long endless) {}

    private final Supplier<? extends Node> nodes;
    private final Trial trial;
    private final Schedule schedule;
    private final long seed;
    private final RandomGenerator random;
    private final Set<Arrival> messages = new LinkedHashSet<>();
    private Failure failure;
    private boolean isExhausted;
    private boolean isWhole;
    private boolean isRestrained;
    private long orders;
    private long runs;
    private long gambles;
    private long interruptions;
    private int longest; // of these runs, in choices
    private long endless;
    private final Yield told = new Yield();
    private Yield untold = new Yield();
    private int mostChoices;
    private int mostSteps;
    private Seen seen;

    /** @param trial with a schedule, whose choices do not matter */
    Case(Supplier<? extends Node> nodes, Trial trial, long seed) {
        this.nodes = nodes;
        this.trial = trial;
        this.schedule = trial.schedule().orElseThrow();
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        tell();
    }

    /** The same operations with another mishap. */
    Case with(Mishap mishap) {
        return new Case(nodes, trial.with(schedule.with(mishap)), seed);
    }

    /** Goes through the orders from the beginning, until there are no more, or one fails, or {@code isOver}, or enough. */
    void explore(long mostRuns, BooleanSupplier isOver) {
        var explorer = new Explorer(schedule.mishap()); // one that was kept for more would fill the memory
        long seen = 0;
        boolean isComplete = true;
        for (int i = 0; i < mostRuns && explorer.hasNext() && failure == null && !isOver.getAsBoolean(); i++) {
            var run = explorer.next();
            var scheduler = run(run);
            if (run.hasDiverged()) {
                if (failure == null) failure = divergence(scheduler);
                return;
            }
            explorer.learn(run, scheduler.happened());
            if (!scheduler.wasAbandoned()) seen++;
            isComplete &= !scheduler.wasTooLong();
            isRestrained |= scheduler.wasRestrained();
        }
        orders = Math.max(orders, seen);
        isExhausted = !explorer.hasNext();
        isWhole = isExhausted && isComplete && !isRestrained; // of the orders left out some may matter
    }

    /** It takes two runs to show, so whatever else one more run of these choices shows is beside the point. */
    private Failure divergence(Scheduler scheduler) {
        var diverged = trial.with(schedule.with(scheduler.choices()));
        var run = new Simulation(nodes, diverged, seed).run();
        var anomaly = Simulation.notDeterministic("continuations after the same steps", nodes);
        var opinion = new Opinion(run.opinion().findings(), List.of(anomaly), null);
        return new Failure(diverged, new Outcome(seed, run.history(), opinion, run.stats(), run.log()));
    }

    /** Whether to go through the orders once more would show the same again. */
    boolean isExhausted() {
        return isExhausted;
    }

    /** Makes runs at random, until one fails, or {@code isOver}, or enough. */
    void gamble(long mostRuns, BooleanSupplier isOver) {
        for (int i = 0; i < mostRuns && failure == null && !isOver.getAsBoolean(); i++) gamble();
    }

    private void gamble() {
        int length = mostChoices;
        var pct = new Pct(DEPTH, length, random);
        run(pct);
        if (pct.choices() <= length) gambles++; // PCT promises nothing of a run that is longer than was thought
        mostChoices = Math.max(mostChoices, pct.choices());
        mostSteps = Math.max(mostSteps, pct.steps());
    }

    /** Makes runs in which one operation is interrupted at random for as long as the others take, unless every order is seen. */
    void interrupt(long mostRuns, BooleanSupplier isOver) {
        for (int i = 0; i < mostRuns && !isWhole && failure == null && !isOver.getAsBoolean(); i++) {
            var pct = Pct.ofOperations(longest, random);
            run(pct);
            longest = Math.max(longest, pct.choices());
            interruptions++;
        }
    }

    private Scheduler run(Chooser chooser) {
        var scheduler = new Scheduler(chooser, schedule.mishap(), Recorder.NONE);
        var outcome = new Simulation(nodes, trial, seed).explore(scheduler);
        runs++;
        if (scheduler.wasAbandoned() && scheduler.wasTooLong()) endless++;
        outcome.ifPresent(untold::add);
        outcome.filter(judged -> judged.verdict() == Verdict.FAIL)
                .ifPresent(judged -> failure = new Failure(trial.with(schedule.with(scheduler.choices())), judged));
        for (var happened : scheduler.happened())
            if (happened.step() instanceof Arrival arrival && !isClients(arrival)) messages.add(arrival);
        return scheduler;
    }

    private static boolean isClients(Arrival arrival) {
        return Envelope.isClient(arrival.src()) || Envelope.isClient(arrival.dest());
    }

    /** What it has in common with those of the same operations in which the same kind of thing goes wrong. */
    List<Object> kind() {
        return List.of(
                seed, schedule.nodes(), schedule.operations(), schedule.mishap().getClass());
    }

    /** What no other case of the same size has: which operations, and what goes wrong. */
    List<Object> identity() {
        return List.of(seed, schedule.mishap());
    }

    /** Whether what goes wrong does so with one message only. */
    boolean isOfOneMessage() {
        return schedule.mishap() instanceof Mishap.Late || schedule.mishap() instanceof Mishap.Lost;
    }

    Schedule schedule() {
        return schedule;
    }

    /** The messages between servers that were sent in any run. */
    Set<Arrival> messages() {
        return messages;
    }

    Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }

    /** Lets {@link #seen} tell of the runs since this was called last, too. */
    void tell() {
        double missed = Pct.missed(DEPTH, mostSteps, mostChoices, gambles);
        seen = new Seen(isWhole, isRestrained, orders, gambles + interruptions, missed, runs, endless);
        told.add(untold);
        untold = new Yield();
    }

    /** How many runs there were since {@link #tell} was called last. */
    long untold() {
        return runs - seen.runs;
    }

    Seen seen() {
        return seen;
    }

    /** Of the runs that {@link #seen} tells of. */
    Yield shown() {
        return told;
    }
}
