package bench.explain.lines;

import bench.checker.Anomaly;
import bench.explain.limits.MissedLimit;
import bench.explain.lines.Mutation.Kind;
import bench.explain.lines.SuspectLines.Clues;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Trial;
import bench.run.Verdict;
import bench.workload.Options;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import sim.event.Place;

/**
 * Mutation-based fault localisation: a line is suspect if a small change to it makes the failure go away. A mutant
 * faces three tests, each dearer than the last: the shrunk run, short runs with other seeds, and the original run.
 */
final class RepairSearch {
    static final int OTHER_SEEDS = 4;

    /** In the units of {@link MutantRunner#work}. 200,000 take about a second of CPU time. */
    private static final long BUDGET = 350_000;

    private static final long BUDGET_WITH_CAUSE = 250_000;

    /** A change on another line may work as well, and be the one that the author meant. */
    private static final long BUDGET_AFTER_REPAIR = 50_000;

    private static final double RELEVANT_WEIGHT = 1;
    private static final double PROMISING_WEIGHT = 2;
    private static final long MAX_SHORT_RUN = 60_000;
    private static final long MAX_ORIGINAL_RUN = 450_000;
    private static final long MIN_ALLOWANCE = 2_000;

    /** A small run exceeds no limit, so a mutant passes it by lowering the cost to this share. */
    private static final double IMPROVEMENT = 0.8;

    /** A mutant that passes all tests. It is no repair if it only switches a feature off. */
    record Cure(Mutation mutation, boolean isRepair) {}

    private final MutantRunner runner;
    private final Clues clues;
    private final Options options;
    private final String anomaly;
    private final boolean isLimit;

    RepairSearch(MutantRunner runner, Clues clues) {
        this.runner = runner;
        this.clues = clues;
        options = clues.original().trial().options();
        anomaly = clues.original().outcome().gravest().type();
        isLimit = MissedLimit.isLimit(anomaly);
    }

    /** Votes for lines, and returns the first cure. Mutants of one kind run in the order of {@code ranking}. */
    Optional<Cure> search(Ranking ranking, BooleanSupplier isStopped) {
        Trial trial = isLimit ? shortRun(3, 600, true) : clues.shrunk().trial();
        long seed = clues.shrunk().seed();
        long start = runner.work();
        Outcome baseline = runner.run(null, trial, seed, MAX_SHORT_RUN);
        if (!isLimit && !baseline.failsFor(anomaly)) {
            return Optional.empty();
        }
        // A repaired node may do more than one that fails early, but one that does far more is in a loop or floods.
        long allowance = MIN_ALLOWANCE + (baseline.hasNodeFailure() ? 0 : 3 * (runner.work() - start));
        long budget = clues.hasCause() ? BUDGET_WITH_CAUSE : BUDGET;
        Optional<Cure> cure = Optional.empty();
        List<Place> relevant = new ArrayList<>();
        List<Place> promising = new ArrayList<>();
        List<Site> reached = runner.takeReached();
        for (Mutation mutant : mutantsInOrder(reached, ranking.lines())) {
            if (runner.work() > budget || isStopped.getAsBoolean()) {
                break;
            }
            runner.takeReached();
            if (isBetter(baseline, runner.run(mutant, trial, seed, allowance))) {
                relevant.add(mutant.place());
                if (passesOtherSeeds(mutant)) {
                    promising.add(mutant.place());
                    if (cure.isEmpty() && isWorthTesting(mutant) && passesOriginal(mutant)) {
                        cure = Optional.of(new Cure(mutant, isRepair(mutant, reached)));
                        budget = runner.work() + BUDGET_AFTER_REPAIR;
                    }
                }
            }
        }
        ranking.vote(relevant, RELEVANT_WEIGHT);
        ranking.vote(promising, PROMISING_WEIGHT);
        return cure;
    }

    private List<Mutation> mutantsInOrder(List<Site> sites, List<Place> suspects) {
        return sites.stream()
                .flatMap(site -> site.mutations.stream())
                .sorted(Comparator.comparing(this::kind)
                        .thenComparing(mutant -> suspects.indexOf(mutant.place()), Integer::compareUnsigned))
                .toList();
    }

    /** A mutant that left a line of the failing run unused in all of its runs has only switched a feature off. */
    private boolean isRepair(Mutation mutant, List<Site> before) {
        var lines = runner.takeReached().stream().map(site -> site.place).toList();
        boolean usesAllLines = before.stream().allMatch(site -> site.isInInitialiser() || lines.contains(site.place));
        return usesAllLines && mutant.kind() != Kind.UNDOING && mutant.kind() != Kind.REMOVAL;
    }

    private Kind kind(Mutation mutant) {
        return mutant.kind() == Kind.TIMING && isLimit ? Kind.LIKELY : mutant.kind();
    }

    /** An unlikely change tends to hide the bug. That distracts, above all from a known cause. */
    private boolean isWorthTesting(Mutation mutant) {
        return kind(mutant).compareTo(clues.hasCause() ? Kind.UNDOING : Kind.UNLIKELY) <= 0;
    }

    /** Whether the failure is gone and nothing new is wrong. A shrunk run can be too small to pass outright. */
    private boolean isBetter(Outcome before, Outcome after) {
        List<String> known = before.anomalies().stream().map(Anomaly::type).toList();
        boolean isNoWorse = after.anomalies().stream()
                .allMatch(found -> known.contains(found.type()) && !found.type().equals(anomaly));
        return isNoWorse && (isLimit ? cost(after) < IMPROVEMENT * cost(before) : refused(after) <= refused(before));
    }

    private static long refused(Outcome outcome) {
        return outcome.stats().invocations() - outcome.stats().oks();
    }

    private double cost(Outcome outcome) {
        var latency = outcome.opinion().findings().stableLatencyMillis();
        boolean isLatency = anomaly.equals(Limits.TOO_SLOW) && latency != null;
        return isLatency ? latency.max() : outcome.stats().serverMessages();
    }

    /** Half of the runs are dense, for races, and half are as long as the original, for its faults. */
    private boolean passesOtherSeeds(Mutation mutant) {
        for (int i = 1; i <= OTHER_SEEDS; i++) {
            Trial trial = shortRun(5, 200, i % 2 == 1);
            Outcome outcome = runner.run(mutant, trial, clues.original().seed() + i, MAX_SHORT_RUN);
            if (!outcome.anomalies().isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private boolean passesOriginal(Mutation mutant) {
        Outcome outcome =
                runner.run(mutant, clues.original().trial(), clues.original().seed(), MAX_ORIGINAL_RUN);
        return outcome.verdict() == Verdict.PASS && outcome.anomalies().isEmpty();
    }

    /** The cheapest way to meet a limit is to give up retrying, so after a missed limit a long run has partitions. */
    private Trial shortRun(int maxNodes, int operations, boolean isDense) {
        int nodes = Math.min(maxNodes, options.nodeCount());
        int clients = Math.max(1, options.concurrency() * nodes / options.nodeCount());
        double limit = options.timeLimit().toNanos() / 1e9;
        double seconds = isDense ? Math.min(limit, Math.max(0.5, operations / options.rate())) : limit;
        Options scaled = options.scaledTo(
                        nodes, clients, operations / seconds, Duration.ofNanos((long) (seconds * 1e9)))
                .struckBy(!isDense && (isLimit || options.partition()), options.faults());
        return new Trial(clues.original().trial().workload(), scaled, Limits.NONE);
    }
}
