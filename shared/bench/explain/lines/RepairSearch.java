package bench.explain.lines;

import bench.checker.Anomaly;
import bench.explain.limits.MissedLimit;
import bench.explain.lines.MutantRunner.Mutant;
import bench.explain.lines.Mutation.Kind;
import bench.explain.lines.SuspectLines.Clues;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Trial;
import bench.run.Verdict;
import bench.trace.Place;
import bench.workload.Options;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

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

    private static final long MAX_SHORT_RUN = 60_000;
    private static final long MAX_ORIGINAL_RUN = 450_000;
    private static final long MIN_ALLOWANCE = 2_000;

    /** A small run exceeds no limit, so a mutant passes it by lowering the cost to this share. */
    private static final double IMPROVEMENT = 0.8;

    /** Lines with a mutant that passes the first test. The failure depends on them. */
    final List<Place> relevant = new ArrayList<>();

    /** Lines with a mutant that also passes the other seeds. */
    final List<Place> promising = new ArrayList<>();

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

    /** Returns the first mutation that passes all tests. Mutants of one kind run in the order of {@code suspects}. */
    Optional<Mutation> search(List<Site> sites, List<Place> suspects, BooleanSupplier isStopped) {
        Trial trial = isLimit ? shortRun(3, 600, true) : clues.shrunk().trial();
        long seed = clues.shrunk().seed();
        long start = runner.work();
        Outcome baseline = runner.run(MutantRunner.UNCHANGED, trial, seed, MAX_SHORT_RUN);
        if (!isLimit && !baseline.failsFor(anomaly)) {
            return Optional.empty();
        }
        // A repaired node may do more than one that fails early, but one that does far more is in a loop or floods.
        long allowance = MIN_ALLOWANCE + (baseline.hasNodeFailure() ? 0 : 3 * (runner.work() - start));
        long budget = clues.hasCause() ? BUDGET_WITH_CAUSE : BUDGET;
        Optional<Mutation> repair = Optional.empty();
        for (Mutant mutant : reachedMutants(sites, suspects)) {
            if (runner.work() > budget || isStopped.getAsBoolean()) {
                break;
            }
            if (isBetter(baseline, runner.run(mutant, trial, seed, allowance))) {
                relevant.add(mutant.mutation().place());
                if (passesOtherSeeds(mutant)) {
                    promising.add(mutant.mutation().place());
                    if (repair.isEmpty() && isWorthStating(mutant) && passesOriginal(mutant)) {
                        repair = Optional.of(mutant.mutation());
                        budget = runner.work() + BUDGET_AFTER_REPAIR;
                    }
                }
            }
        }
        return repair;
    }

    private List<Mutant> reachedMutants(List<Site> sites, List<Place> suspects) {
        List<Mutant> mutants = new ArrayList<>();
        for (int site : runner.reached.stream().toArray()) {
            List<Mutation> mutations = sites.get(site).mutations;
            for (int i = 0; i < mutations.size(); i++) {
                mutants.add(new Mutant(site, i, mutations.get(i)));
            }
        }
        mutants.sort(Comparator.comparing(this::kind)
                .thenComparing(mutant -> suspects.indexOf(mutant.mutation().place()), Integer::compareUnsigned));
        return mutants;
    }

    private Kind kind(Mutant mutant) {
        Kind kind = mutant.mutation().kind();
        return kind == Kind.TIMING && isLimit ? Kind.LIKELY : kind;
    }

    /** An unlikely change tends to switch the faulty feature off. That distracts, above all from a known cause. */
    private boolean isWorthStating(Mutant mutant) {
        return kind(mutant).compareTo(clues.hasCause() ? Kind.LIKELY : Kind.UNLIKELY) <= 0;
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
    private boolean passesOtherSeeds(Mutant mutant) {
        for (int i = 1; i <= OTHER_SEEDS; i++) {
            Trial trial = shortRun(5, 200, i % 2 == 1);
            Outcome outcome = runner.run(mutant, trial, clues.original().seed() + i, MAX_SHORT_RUN);
            if (!outcome.anomalies().isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private boolean passesOriginal(Mutant mutant) {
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
        return new Trial(scaled, Limits.NONE);
    }
}
