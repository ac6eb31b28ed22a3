package bench.explain.lines;

import bench.explain.lines.MutantRunner.Mutant;
import bench.explain.lines.MutantRunner.Result;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Verdict;
import bench.trace.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Mutation-based fault localisation: a line is suspect if a small change to it makes the failure go away. Each mutant
 * faces three tests, each dearer than the last: the shrunk run, a few short runs with other seeds, and the original run.
 */
final class RepairSearch {
    /** The most work for one run of the unchanged node, other than the original run. */
    private static final long MAX_SHORT_RUN = 60_000;

    private static final long MAX_ORIGINAL_RUN = 600_000;

    /** No further mutant faces the original run after so much work on it. */
    private static final long ORIGINAL_RUNS_BUDGET = 250_000;

    /** How far a line's best mutant got. */
    enum Evidence {
        /** It passes every test. */
        REPAIRS,
        /** It passes the shrunk run, and no other run shows the failure or a new one. */
        HELPS,
        /** It passes the shrunk run, so the failure depends on the line, but it fails elsewhere. */
        DODGES
    }

    /** @param lines in the order in which they were found */
    record Findings(Optional<Repair> repair, Map<Place, Evidence> lines) {
        static final Findings NONE = new Findings(Optional.empty(), Map.of());

        List<Place> with(Evidence evidence) {
            return lines.keySet().stream()
                    .filter(line -> lines.get(line) == evidence)
                    .toList();
        }
    }

    private final MutantRunner runner;
    private final Failure original;
    private final Screening screening;
    private final BooleanSupplier isStopped;
    private final List<Check> checks;
    private final Map<Check, Result> unchanged = new LinkedHashMap<>();
    private final Map<Place, Evidence> lines = new LinkedHashMap<>();
    private Optional<Repair> repair = Optional.empty();
    private long workOnOriginal;

    RepairSearch(MutantRunner runner, Failure original, Screening screening, BooleanSupplier isStopped) {
        this.runner = runner;
        this.original = original;
        this.screening = screening;
        this.isStopped = isStopped;
        this.checks = Check.around(original);
    }

    /**
     * Tries mutants until they or the budget run out.
     *
     * @param suspects lines in the order in which to try their mutants
     * @param budget in the units of {@link MutantRunner#work}, apart from the work on the original run
     */
    Findings search(List<Place> suspects, long budget) {
        Result baseline = runner.runUnchanged(screening.trial(), screening.seed(), MAX_SHORT_RUN);
        if (!screening.reproduces(baseline.outcome())) {
            return Findings.NONE;
        }
        List<Mutant> mutants = new ArrayList<>(runner.reachedBy(baseline));
        mutants.sort(Comparator.comparing((Mutant mutant) -> mutant.mutation().likelihood())
                .thenComparing(mutant -> rank(mutant.mutation().place(), suspects)));
        for (Mutant mutant : mutants) {
            // After a repair, the search only looks briefly for other lines that explain the failure as well.
            long limit = repair.isPresent() ? budget / 3 : budget;
            if (runner.work() - workOnOriginal > limit || isStopped.getAsBoolean()) {
                break;
            }
            Place line = mutant.mutation().place();
            if (lines.getOrDefault(line, Evidence.DODGES) == Evidence.DODGES || canConfirm()) {
                Result result = runner.run(mutant, screening.trial(), screening.seed(), allowance(baseline));
                if (screening.isFixed(baseline.outcome(), result.outcome())) {
                    lines.merge(line, test(mutant), (one, other) -> one.compareTo(other) < 0 ? one : other);
                }
            }
        }
        return isStopped.getAsBoolean() ? Findings.NONE : new Findings(repair, lines);
    }

    private static int rank(Place line, List<Place> suspects) {
        return suspects.contains(line) ? suspects.indexOf(line) : suspects.size();
    }

    /** A repaired node may do more than one that fails early, but one that does far more is in a loop or floods. */
    private static long allowance(Result baseline) {
        return Math.min(MAX_SHORT_RUN, 3 * baseline.work() + 1_000);
    }

    private boolean canConfirm() {
        return repair.isEmpty() && workOnOriginal < ORIGINAL_RUNS_BUDGET;
    }

    /** Tests a mutant that has passed the screening. */
    private Evidence test(Mutant mutant) {
        int passed = 0;
        for (Check check : checks) {
            Result before = unchanged.computeIfAbsent(
                    check, _ -> runner.runUnchanged(check.trial(), check.seed(), MAX_SHORT_RUN));
            Outcome after = runner.run(mutant, check.trial(), check.seed(), 5 * allowance(before))
                    .outcome();
            if (!screening.isNoWorse(before.outcome(), after)) {
                return Evidence.DODGES;
            }
            if (isClean(after)) {
                passed++;
            } else if (!after.anomalies().isEmpty()) {
                passed = Integer.MIN_VALUE;
            }
        }
        if (!canConfirm() || passed < 2) {
            return Evidence.HELPS;
        }
        long workBefore = runner.work();
        Outcome after = runner.run(mutant, original.trial(), original.seed(), MAX_ORIGINAL_RUN)
                .outcome();
        workOnOriginal += runner.work() - workBefore;
        if (!isClean(after)) {
            return screening.isNoWorse(original.outcome(), after) ? Evidence.HELPS : Evidence.DODGES;
        }
        repair = Optional.of(
                new Repair(mutant.mutation().place(), mutant.mutation().change(), passed));
        return Evidence.REPAIRS;
    }

    private static boolean isClean(Outcome outcome) {
        return outcome.verdict() == Verdict.PASS && outcome.anomalies().isEmpty();
    }
}
