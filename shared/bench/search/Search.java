package bench.search;

import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Schedule;
import bench.run.Seeds;
import bench.run.Simulation;
import bench.run.Trial;
import bench.shrink.DeltaDebugging;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import node.Node;
import sim.explore.Mishap;
import sim.fault.Fault;

/**
 * Looks for a failure among all that may happen at small sizes: few nodes, few operations, and one thing that goes wrong. It goes
 * through the orders of each case, a few of each at first and then more of those that have more. Beside that it lets operations
 * be interrupted, which takes many unusual choices and so comes late among the orders. In the end, where there were too many, it
 * makes runs at random until its {@link Limit}.
 */
public final class Search {
    /**
     * What is to be searched.
     *
     * @param faults what it has to survive
     * @param seed which operations are drawn
     */
    public record Subject(Supplier<? extends Node> nodes, Trial trial, Set<Fault> faults, long seed) {}

    /**
     * What came of it.
     *
     * @param coverage of all sizes, also of those whose turn did not come; where there is a failure, of those before it
     * @param failure of the first case that has one, with no choice in it that could be left out
     * @param runs how many were made; those of later cases that went on meanwhile are not told of, nor what they showed
     * @param oks how many operations succeeded, over all runs
     * @param vacuousRuns how many showed nothing
     * @param endlessRuns how many were given up since they never went quiet
     * @param vacuous why it is no pass that nothing was found
     */
    public record Result(
            List<Coverage> coverage,
            Optional<Failure> failure,
            long runs,
            long oks,
            long vacuousRuns,
            long endlessRuns,
            Optional<String> vacuous) {
        /** Returns this result as one that proves nothing, for this reason. */
        public Result vacuous(String reason) {
            return new Result(coverage, failure, runs, oks, vacuousRuns, endlessRuns, Optional.of(reason));
        }
    }

    /** A size, and all cases of it. */
    private record Level(int nodes, int operations, List<Case> cases) {}

    /** What can be done with a case, until it is over. */
    private interface Work {
        void on(Case one, long mostRuns, BooleanSupplier isOver);
    }

    private record Portion(Case one, long runs) {}

    /** What can strike here. That messages are late, and so overtaken by others, need not be asked for. */
    public static final Set<Fault> FAULTS = EnumSet.of(Fault.PARTITION, Fault.LOSS, Fault.REORDERING, Fault.CRASH);

    private static final int MOST_NODES = 3;
    private static final int FEWEST_OPERATIONS = 2;
    private static final int MOST_OPERATIONS = 4;
    private static final double SHARE_OF_ORDERS = 0.75; // of the limit, at most
    private static final int GLANCE = 20; // runs of a script, before anything goes wrong
    private static final int FEW_RUNS = 150; // for each script and each kind of mishap, at first
    private static final int MORE_RUNS = 4; // times as many, when all have had these
    private static final int LEAST_RUNS = 10; // of a case
    private static final int GAMBLES_AT_ONCE = 50;

    private final Subject subject;
    private final int atOnce;
    private final Budget budget;
    private final LongConsumer whenSomeAreMade;
    private final List<Level> levels;
    private final Scripts scripts;
    private Failure failure;

    /** @param whenSomeAreMade told how many runs, from any thread */
    public Search(Subject subject, Limit limit, LongConsumer whenSomeAreMade) {
        this(subject, limit, whenSomeAreMade, Runtime.getRuntime().availableProcessors());
    }

    /** @param atOnce how many cases are gone through at the same time, which makes no difference but in time */
    Search(Subject subject, Limit limit, LongConsumer whenSomeAreMade, int atOnce) {
        this.subject = subject;
        this.atOnce = atOnce;
        this.levels = levels(Math.min(MOST_NODES, subject.trial.options().nodeCount()));
        this.budget = new Budget(limit);
        this.whenSomeAreMade = whenSomeAreMade;
        this.scripts = new Scripts(subject, () -> this.budget.isSpent(SHARE_OF_ORDERS));
    }

    /** Lets {@link #run} tell soon of what it has seen by then. May be called from any thread. */
    public void stop() {
        budget.stop();
    }

    /**
     * Those of few operations are a round ahead of those with one more. So what needs three is met though the limit is low, and
     * what needs two in few runs.
     */
    public Result run() {
        for (int round = 0; goesOn(SHARE_OF_ORDERS); round++) {
            for (int operations = MOST_OPERATIONS; operations >= FEWEST_OPERATIONS; operations--)
                goThrough(operations, round - (operations - FEWEST_OPERATIONS));
            boolean isEachBegun = round >= MOST_OPERATIONS - FEWEST_OPERATIONS;
            if (isEachBegun && unfinished().stream().allMatch(Case::isExhausted)) break;
        }
        while (goesOn(1) && !unfinished().isEmpty()) gamble();
        return result();
    }

    /** @param turn of all cases with so many operations; below 0 where none has come yet */
    private void goThrough(int operations, int turn) {
        for (var level : levels) {
            if (turn < 0 || level.operations != operations || !goesOn(SHARE_OF_ORDERS)) continue;
            if (turn == 0) lookAt(level);
            else explore(unfinished(level).toList(), FEW_RUNS * (int) Math.pow(MORE_RUNS, turn - 1));
            addMishaps(level); // of messages that were sent only now
        }
    }

    private static List<Level> levels(int mostNodes) {
        return IntStream.rangeClosed(FEWEST_OPERATIONS, MOST_OPERATIONS)
                .boxed()
                .flatMap(operations -> IntStream.rangeClosed(Math.min(2, mostNodes), mostNodes)
                        .mapToObj(nodes -> new Level(nodes, operations, new ArrayList<>())))
                .toList();
    }

    private boolean goesOn(double share) {
        return !budget.isSpent(share) && failure == null;
    }

    /** At first nothing goes wrong, for a few runs: that shows which messages may be late. */
    private void lookAt(Level level) {
        level.cases.addAll(scripts(level).stream()
                .map(seed -> new Case(subject.nodes, usual(level), seed))
                .toList());
        explore(level.cases, GLANCE);
    }

    /** What touches the most comes first, since it is the likeliest to fail: a node, then a message, and last nothing. */
    private void addMishaps(Level level) {
        if (failure != null) return;
        var known = level.cases.stream().map(Case::identity).collect(Collectors.toSet());
        var others = level.cases.stream()
                .filter(one -> one.schedule().mishap() instanceof Mishap.None)
                .flatMap(this::withMishaps)
                .filter(one -> !known.contains(one.identity()))
                .sorted(Comparator.comparing(Case::isOfOneMessage))
                .toList();
        level.cases.addAll(0, others);
    }

    /** Where there are many messages that may be late, each gets the less. */
    private void explore(List<Case> cases, int mostRuns) {
        var alike = cases.stream().collect(Collectors.groupingBy(Case::kind, Collectors.counting()));
        var open = cases.stream().filter(one -> !one.isExhausted()).toList();
        each(open, SHARE_OF_ORDERS, one -> Math.max(LEAST_RUNS, mostRuns / alike.get(one.kind())), Case::explore);
        var calm = cases.stream()
                .filter(one -> one.schedule().mishap() instanceof Mishap.None)
                .toList();
        // Of more operations more may come in between.
        each(calm, SHARE_OF_ORDERS, one -> (one.schedule().operations() - 1L) * mostRuns, Case::interrupt);
    }

    private List<Long> scripts(Level level) {
        int before = scripts.runs();
        var seeds = scripts.choose(usual(level));
        budget.spend(scripts.runs() - before);
        whenSomeAreMade.accept(scripts.runs() - before);
        failure = scripts.failure().orElse(null);
        return seeds;
    }

    private Trial usual(Level level) {
        return subject.trial.with(new Schedule(level.nodes, level.operations, new Mishap.None(), List.of()));
    }

    private Stream<Case> withMishaps(Case simple) {
        Stream<Mishap> late = simple.messages().stream().map(Mishap.Late::new);
        Stream<Mishap> lost =
                subject.faults.contains(Fault.LOSS) ? simple.messages().stream().map(Mishap.Lost::new) : Stream.of();
        var nodes = IntStream.range(0, simple.schedule().nodes())
                .mapToObj(i -> "n" + i)
                .toList();
        int islands =
                nodes.size() > 2 ? nodes.size() : nodes.size() - 1; // of two nodes one is as much cut off as the other
        Stream<Mishap> cut = !subject.faults.contains(Fault.PARTITION)
                ? Stream.of()
                : nodes.stream().limit(islands).map(Mishap.CutOff::new);
        Stream<Mishap> crash =
                subject.faults.contains(Fault.CRASH) ? nodes.stream().map(Mishap.Crashed::new) : Stream.of();
        return Stream.of(cut, crash, lost, late).flatMap(mishaps -> mishaps).map(simple::with);
    }

    private void gamble() {
        each(unfinished(), 1, one -> GAMBLES_AT_ONCE, Case::gamble);
    }

    private List<Case> unfinished() {
        return levels.stream().flatMap(Search::unfinished).toList();
    }

    private static Stream<Case> unfinished(Level level) {
        return level.cases.stream().filter(one -> !one.seen().isWhole());
    }

    /**
     * Works on as many cases at once as there are runs for, and then on more with what these have left over.
     *
     * @param share of the limit, after which all end
     * @param mostRuns of a case
     */
    private void each(List<Case> cases, double share, ToLongFunction<Case> mostRuns, Work work) {
        for (int next = 0; next < cases.size() && goesOn(share); ) {
            long left = budget.runsLeft(share);
            var portions = new ArrayList<Portion>();
            while (next < cases.size() && (portions.isEmpty() || mostRuns.applyAsLong(cases.get(next)) <= left)) {
                long runs = Math.min(left, mostRuns.applyAsLong(cases.get(next)));
                portions.add(new Portion(cases.get(next++), runs));
                left -= runs;
            }
            work(portions, share, work);
        }
    }

    /** One ends early for a failure only if that is of a case before it, so that it makes no difference which is the quickest. */
    private void work(List<Portion> portions, double share, Work work) {
        var firstFailed = new AtomicInteger(portions.size());
        var done = Seeds.each(
                LongStream.range(0, portions.size()).boxed().toList(),
                atOnce,
                place -> {
                    var portion = portions.get((int) place);
                    var one = portion.one;
                    work.on(one, portion.runs, () -> budget.isSpent(share) || firstFailed.get() < place);
                    if (one.failure().isPresent()) firstFailed.accumulateAndGet((int) place, Math::min);
                    whenSomeAreMade.accept(one.untold());
                    return one;
                },
                one -> one.failure().isPresent(),
                () -> {});
        budget.spend(done.stream().mapToLong(Case::untold).sum());
        done.forEach(Case::tell);
        failure = done.getLast().failure().orElse(null);
    }

    private Result result() {
        var coverage = levels.stream()
                .flatMap(this::coverage)
                .filter(row -> failure == null || row.begunCases() > 0)
                .toList();
        var shown = new Yield();
        shown.addKinds(scripts.shown());
        for (var level : levels) level.cases.forEach(one -> shown.add(one.shown()));
        return new Result(
                coverage,
                Optional.ofNullable(failure).map(this::shrunk),
                budget.runs(),
                shown.oks(),
                shown.vacuousRuns(),
                levels.stream().mapToLong(this::endless).sum(),
                failure != null ? Optional.empty() : neverQuiet(coverage).or(shown::whyVacuous));
    }

    private long endless(Level level) {
        return scripts.endless(usual(level))
                + level.cases.stream().mapToLong(one -> one.seen().endless()).sum();
    }

    private static Optional<String> neverQuiet(List<Coverage> coverage) {
        return coverage.stream()
                .filter(Coverage::isEndless)
                .findFirst()
                .map(row -> "no run of " + row.nodes() + " nodes and " + row.operations()
                        + " operations went quiet: check whether the nodes forward messages forever");
    }

    private Stream<Coverage> coverage(Level level) {
        if (level.cases.isEmpty())
            return Stream.of(Coverage.ofNothing(level.nodes, level.operations, endless(level) > 0));
        return level.cases.stream()
                .collect(Collectors.groupingBy(
                        one -> Coverage.word(one.schedule().mishap()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Coverage::of);
    }

    /** Leaves as much as possible to its usual course. */
    private Failure shrunk(Failure failure) {
        var schedule = failure.trial().schedule().orElseThrow();
        var unusual = schedule.unusual();
        if (unusual.isEmpty() || failure.outcome().failsFor(Simulation.NOT_DETERMINISTIC)) return failure;
        var needed = DeltaDebugging.minimize(
                unusual, some -> again(failure, schedule.usualBut(some)).isPresent());
        return again(failure, schedule.usualBut(needed)).orElse(failure);
    }

    private Optional<Failure> again(Failure failure, Schedule schedule) {
        var trial = failure.trial().with(schedule);
        var outcome = outcome(trial, failure.seed());
        boolean isTheSame = outcome.failsFor(failure.outcome().gravest().type());
        return isTheSame ? Optional.of(new Failure(trial, outcome)) : Optional.empty();
    }

    private Outcome outcome(Trial trial, long seed) {
        return new Simulation(subject.nodes, trial, seed).run();
    }
}
