package bench.report;

import bench.check.CheckResult;
import bench.check.Run;
import bench.check.UnusedHandlers;
import bench.checker.Anomaly;
import bench.checker.Findings;
import bench.checker.Models;
import bench.checker.Quantiles;
import bench.checker.txn.ConsistencyModels;
import bench.explain.Explanation;
import bench.explain.Investigation.Found;
import bench.plan.Phase;
import bench.run.Outcome;
import bench.run.Outcome.Stats;
import bench.run.Ruling;
import bench.run.Verdict;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A check as the table shows it and {@code --json} writes it. {@code docs/formats.adoc} lists each key. A figure that
 * does not apply is null.
 */
public record CheckSummary(
        String stage,
        String file,
        String verdict,
        long seeds,
        long ops,
        Messages msgsPerOp,
        List<AnomalyTotal> anomalies,
        Explanation story,
        double wallS,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> replayOptions,
        Double busiestNodeMsgsPerOp,
        Models consistency,
        Long firstFailingSeed,
        List<String> log,
        boolean missedByMaelstrom,
        Double okFraction,
        List<String> remarks,
        List<Long> seedsRun,
        Latencies stableLatencyMs,
        String vacuous,
        long vacuousSeeds,
        Double worstLagMs)
        implements Result {
    private static final int LOG_ENTRIES = 3;

    /** What differs between the seeds: numbers, and the example after a colon. */
    private static final Pattern DETAILS_OF_REMARK = Pattern.compile("(?s):.*|[\\d.,]+");

    public record Messages(double all, double servers) {}

    /** The quantiles are means over the seeds, and {@code max} is the greatest of any seed. */
    public record Latencies(double p50, double p95, double p99, double max) {}

    /** One type of anomaly over all seeds, with the text and the seed of its first occurrence. */
    public record AnomalyTotal(String type, long count, String text, boolean fails, long seed) {
        private AnomalyTotal plus(AnomalyTotal later) {
            return new AnomalyTotal(type, count + later.count, text, fails, seed);
        }
    }

    public static CheckSummary of(CheckResult result) {
        List<Outcome> all = result.outcomes().toList();
        List<Outcome> measured = result.measured();
        List<Long> seeds = all.stream().map(Outcome::seed).distinct().sorted().toList();
        List<Outcome> vacuous = vacuous(result);
        long operations = sum(all, Stats::invocations);
        // The judge cannot count the messages of servers that have their own network.
        boolean hasMessages = sum(measured, Stats::invocations) > 0 && sum(all, Stats::allMessages) > 0;
        var messages =
                new Messages(perOperation(measured, Stats::allMessages), perOperation(measured, Stats::serverMessages));
        return new CheckSummary(
                result.request().target().name(),
                result.request().target().file().toString(),
                result.verdict().word(),
                seeds.size(),
                operations,
                hasMessages ? messages : null,
                totals(all),
                result.explanation().map(Found::explanation).orElse(null),
                result.elapsed().toNanos() / 1e9,
                result.runs()
                        .filter(run -> run.isOwnRunWithNote() && result.verdict() != Verdict.FAIL)
                        .findFirst()
                        .or(result::decisiveRun)
                        .filter(run -> run.phase() != Phase.OFFICIAL_RUNS)
                        .map(run -> run.options().words())
                        .orElse(List.of()),
                hasMessages ? perOperation(measured, Stats::busiestNodeMessages) : null,
                consistency(all),
                result.firstFailure().map(Run::seed).orElse(null),
                log(result),
                Ruling.failsOnlyHere(result.anomalies()),
                operations > 0 ? perOperation(all, Stats::oks) : null,
                remarks(result),
                seeds,
                latencies(measured),
                whyVacuous(result, vacuous),
                vacuous.stream().map(Outcome::seed).distinct().count(),
                findings(measured, Findings::worstLagMillis)
                        .max(Double::compare)
                        .orElse(null));
    }

    private static String whyVacuous(CheckResult result, List<Outcome> vacuous) {
        if (result.isCutShort()) {
            return CheckResult.INTERRUPTED;
        }
        return vacuous.isEmpty() ? null : vacuous.getFirst().opinion().vacuous();
    }

    /**
     * A seed that fails in one trial has shown something, so it does not count as vacuous in another. Beside a failure,
     * the runs that load left undecided would only suggest that the machine is to blame.
     */
    private static List<Outcome> vacuous(CheckResult result) {
        Set<Long> failing = result.runs().filter(Run::failed).map(Run::seed).collect(Collectors.toSet());
        return result.runs()
                .filter(run -> failing.isEmpty() || !run.wasCrowdedOut())
                .sorted(Comparator.comparing(run -> !run.isUndecided()))
                .map(Run::outcome)
                .filter(outcome -> outcome.verdict() == Verdict.VACUOUS && !failing.contains(outcome.seed()))
                .toList();
    }

    /** Failures come first. A type that fails one seed and is a note in another is listed twice. */
    private static List<AnomalyTotal> totals(List<Outcome> outcomes) {
        var failures = new LinkedHashMap<String, AnomalyTotal>();
        var notes = new LinkedHashMap<String, AnomalyTotal>();
        for (Outcome outcome : outcomes) {
            for (Anomaly anomaly : outcome.anomalies()) {
                boolean fails = anomaly.severity() == Anomaly.Severity.FAILS;
                String text = Excerpt.kept(anomaly.text());
                var total = new AnomalyTotal(anomaly.type(), anomaly.count(), text, fails, outcome.seed());
                (fails ? failures : notes).merge(anomaly.type(), total, AnomalyTotal::plus);
            }
        }
        return Stream.concat(failures.values().stream(), notes.values().stream())
                .toList();
    }

    /**
     * Returns the first remark of each kind, from the runs that did not fail. A failed run still says which step
     * rules did not apply, because the mistake may lie with one of those.
     */
    private static List<String> remarks(CheckResult result) {
        var byKind = new LinkedHashMap<String, String>();
        for (Outcome outcome : result.outcomes().toList()) {
            Outcome shown = outcome.verdict() == Verdict.FAIL ? outcome.withoutRemarks() : outcome;
            for (String remark : shown.opinion().remarks()) {
                String kind = DETAILS_OF_REMARK.matcher(remark).replaceAll("");
                byKind.putIfAbsent(kind, "in seed " + outcome.seed() + ", " + Excerpt.kept(remark));
            }
        }
        RateNote.of(result).ifPresent(note -> byKind.put("rate", note));
        UnusedHandlers.of(result).forEach(note -> byKind.put(note, note));
        List<String> aboutLoad = result.verdict() == Verdict.PASS ? result.remarks() : List.of();
        return Stream.concat(byKind.values().stream(), aboutLoad.stream()).toList();
    }

    private static List<String> log(CheckResult result) {
        return result.runs()
                .filter(Run::failed)
                .limit(1)
                .flatMap(run -> LogExcerpt.of(run.outcome(), LOG_ENTRIES).stream())
                .map(Excerpt::kept)
                .toList();
    }

    private static Latencies latencies(List<Outcome> outcomes) {
        List<Quantiles> seeds =
                findings(outcomes, Findings::stableLatencyMillis).toList();
        if (seeds.isEmpty()) {
            return null;
        }
        return new Latencies(
                seeds.stream().mapToDouble(Quantiles::p50).average().orElseThrow(),
                seeds.stream().mapToDouble(Quantiles::p95).average().orElseThrow(),
                seeds.stream().mapToDouble(Quantiles::p99).average().orElseThrow(),
                seeds.stream().mapToDouble(Quantiles::max).max().orElseThrow());
    }

    private static Models consistency(List<Outcome> outcomes) {
        if (findings(outcomes, Findings::phenomena).findAny().isEmpty()) {
            return null;
        }
        return ConsistencyModels.leftBy(
                findings(outcomes, Findings::phenomena).flatMap(Set::stream).collect(Collectors.toSet()),
                findings(outcomes, Findings::undecided).flatMap(Set::stream).collect(Collectors.toSet()));
    }

    private static <T> Stream<T> findings(List<Outcome> outcomes, Function<Findings, T> part) {
        return outcomes.stream()
                .map(outcome -> part.apply(outcome.opinion().findings()))
                .filter(Objects::nonNull);
    }

    private static double perOperation(List<Outcome> outcomes, ToLongFunction<Stats> count) {
        return (double) sum(outcomes, count) / sum(outcomes, Stats::invocations);
    }

    private static long sum(List<Outcome> outcomes, ToLongFunction<Stats> count) {
        return outcomes.stream().map(Outcome::stats).mapToLong(count).sum();
    }
}
