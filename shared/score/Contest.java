package score;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.StopRule;
import bench.check.Subject;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.SourceProblem;
import bench.workload.Options;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.fault.Fault;

/** Adds runs to the rows of one stage, until each passing node can be compared with the one before it. */
public final class Contest {
    /** Once a difference is shown, only the messages are worth more seeds than these. */
    private static final int SEEDS_FOR_SIDE_EFFECTS = 10;

    /** The seeds that a node must survive under a fault that broke its rival. */
    private static final int CONTESTED_FAULT_SEEDS = 20;

    /** With fewer failures in that many seeds, the remaining seeds would hardly show a difference. */
    private static final int PROMISING_FAILURES = 4;

    /** The seeds of a run whose partitions decide its cost, unless it is small enough to get those of the last look. */
    private static final int SEEDS_WITH_PARTITIONS = 10;

    /** Operations times nodes. */
    private static final int SMALL_RUN_SIZE = 3_000;

    /** A figure is steady if its standard error is at most this share of its mean. */
    private static final double STEADY = 0.02;

    private final Scoring scoring;
    private final NodeBuilder builder;
    private final Runs runs;
    private final SequencedMap<Entrant, Row> rows;
    private final Map<Entrant, Subject> subjects = new HashMap<>();

    private record Pair(Entrant before, Entrant after) {}

    /** @param rows is updated in place, so that it holds the finished runs if {@code runs} is stopped */
    public Contest(Scoring scoring, NodeBuilder builder, Runs runs, SequencedMap<Entrant, Row> rows) {
        this.scoring = scoring;
        this.builder = builder;
        this.runs = runs;
        this.rows = rows;
    }

    /** Processes get no further runs, because each takes real time. */
    private List<Entrant> contenders() {
        return rows.keySet().stream()
                .filter(entrant ->
                        rows.get(entrant).passes() && !rows.get(entrant).ranAsProcesses())
                .toList();
    }

    private List<Pair> pairs() {
        List<Entrant> all = contenders();
        return IntStream.range(1, all.size())
                .mapToObj(i -> new Pair(all.get(i - 1), all.get(i)))
                .toList();
    }

    /** Gives all nodes the same number of seeds. Stored seeds save runs, but do not change where this stops. */
    public void settleFigures() throws SourceProblem {
        boolean hasProcesses = rows.values().stream().anyMatch(row -> row.passes() && row.ranAsProcesses());
        int most = hasProcesses ? Evidence.LOOKS.getFirst() : Evidence.LOOKS.getLast();
        int least = seedsForPartitions();
        for (int seeds : Evidence.LOOKS) {
            for (Entrant entrant : contenders()) {
                extend(entrant, seeds);
            }
            if (seeds == most || (seeds >= least && pairs().stream().allMatch(pair -> isSettledAt(seeds, pair)))) {
                shareSeeds(seeds);
                return;
            }
        }
    }

    /** Gives all nodes at least this many seeds, and more if partitions decide what any of them costs. */
    public void average(int seeds) throws SourceProblem {
        shareSeeds(Math.max(seeds, seedsForPartitions()));
    }

    private int seedsForPartitions() {
        for (Entrant entrant : contenders()) {
            Options run = Judged.trials(entrant).getFirst().options();
            Samples first = samples(entrant, Evidence.LOOKS.getFirst());
            boolean varies = Stream.of(Figure.SERVERS, Figure.WAIT)
                    .map(first::values)
                    .anyMatch(values -> Evidence.standardError(values) > STEADY * Evidence.mean(values));
            if (run.partition() && varies) {
                double size = run.rate() * run.timeLimit().toSeconds() * run.nodeCount();
                return size <= SMALL_RUN_SIZE ? Evidence.LOOKS.getLast() : SEEDS_WITH_PARTITIONS;
            }
        }
        return 0;
    }

    /** Gives every simulated node this many seeds, unless its failure ends the runs or makes them not worth their cost. */
    public void shareSeeds(int seeds) throws SourceProblem {
        for (Entrant entrant : List.copyOf(rows.keySet())) {
            Row row = rows.get(entrant);
            if (!row.ranAsProcesses() && !row.isHeavyFailure() && !row.problem().equals("node failure")) {
                extend(entrant, seeds);
            }
            rows.put(entrant, rows.get(entrant).onFirst(seeds));
        }
    }

    private Samples samples(Entrant entrant, int seeds) {
        return rows.get(entrant).samples().first(seeds);
    }

    private boolean isSettledAt(int seeds, Pair pair) {
        return isSettled(Change.between(samples(pair.before, seeds), samples(pair.after, seeds)));
    }

    static boolean isSettled(List<Change> changes) {
        boolean hasClaim = changes.stream().anyMatch(Change::isClaim);
        return changes.stream()
                .filter(change -> change.direction() == Change.Direction.UNKNOWN)
                .allMatch(
                        open -> hasClaim && open.seeds() >= SEEDS_FOR_SIDE_EFFECTS && open.figure() != Figure.SERVERS);
    }

    private void extend(Entrant entrant, int seeds) throws SourceProblem {
        Row row = rows.get(entrant);
        int done = row.samples().seeds();
        if (done < seeds) {
            Trial trial = Judged.trials(entrant).getFirst();
            CheckResult more = runs.runUnderBar(entrant.name(), Runs.request(subject(entrant), trial, done, seeds));
            Row longer = row.followedBy(more);
            boolean failsWithPartitions = trial.options().partition() && more.verdict() == Verdict.FAIL;
            rows.put(entrant, failsWithPartitions ? longer.knownToFailUnder(Set.of(Fault.PARTITION)) : longer);
        }
    }

    /** Where a fault broke only one of two nodes, tries to break the other too, and counts the failures of both. */
    public void settleFaults() throws SourceProblem {
        Map<Entrant, Row> earlier;
        do { // A node that breaks now may differ from its other neighbour.
            earlier = Map.copyOf(rows);
            for (Pair pair : pairs()) {
                for (Fault fault : Fault.STANDARD) {
                    contest(fault, pair.before, pair.after);
                    contest(fault, pair.after, pair.before);
                }
            }
        } while (!earlier.equals(rows));
    }

    private void contest(Fault fault, Entrant broken, Entrant survivor) throws SourceProblem {
        var looks = new ArrayList<>(Evidence.LOOKS);
        looks.set(looks.size() - 1, Math.max(looks.getLast(), scoring.faultSeeds()));
        for (int seeds : looks) {
            if (isOpen(fault, broken, survivor)) {
                addRuns(fault, survivor, Math.max(seeds, CONTESTED_FAULT_SEEDS), StopRule.When.RUN_FAILS);
            }
            // A check ends when a node crashes, so the seeds may take several.
            while (isOpen(fault, broken, survivor) && tally(fault, broken).tried() < seeds) {
                addRuns(fault, broken, seeds, StopRule.When.NODE_FAILS);
            }
        }
    }

    private boolean isOpen(Fault fault, Entrant broken, Entrant survivor) {
        Tally failures = tally(fault, broken);
        Tally rival = tally(fault, survivor);
        boolean isTooRare =
                Math.min(failures.tried(), rival.tried()) >= Math.max(CONTESTED_FAULT_SEEDS, scoring.faultSeeds())
                        && failures.failed() < PROMISING_FAILURES;
        return rows.get(broken).failsUnlike(rows.get(survivor)).contains(fault.word())
                && !isTooRare
                && !Evidence.failsMoreOften(failures, rival);
    }

    private Tally tally(Fault fault, Entrant entrant) {
        return rows.get(entrant).tally(fault.word());
    }

    private void addRuns(Fault fault, Entrant entrant, int seeds, StopRule stop) throws SourceProblem {
        Tally tally = tally(fault, entrant);
        if (tally.tried() < seeds) {
            List<String> options = scoring.faultOptions(entrant, fault);
            Trial trial = Scoring.lastRun(entrant, options);
            CheckRequest request =
                    Runs.request(subject(entrant), trial, tally.tried(), seeds).until(stop);
            CheckResult result = runs.runUnderBar(entrant.name() + ", " + fault.word(), request);
            Tally longer = tally.plus(result.measured(), entrant.optionsWith(options));
            rows.put(entrant, rows.get(entrant).with(fault, longer));
        }
    }

    private Subject subject(Entrant entrant) throws SourceProblem {
        if (!subjects.containsKey(entrant)) {
            subjects.put(entrant, builder.build(entrant));
        }
        return subjects.get(entrant);
    }
}
