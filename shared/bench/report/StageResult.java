package bench.report;

import bench.checker.Anomaly;
import bench.checker.Findings;
import bench.checker.Models;
import bench.checker.Quantiles;
import bench.checker.txn.ConsistencyModels;
import bench.explain.Explanation;
import bench.run.Outcome;
import bench.run.Outcome.Stats;
import bench.run.Verdict;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All seeds of one stage or file, in one line's worth of numbers. This is what {@code --json} writes, names in snake case: what
 * is given here and what is computed below. What a workload does not have is null.
 *
 * @param stage the stage's id, or the file's name where it is none
 * @param runs of each of the stage's runs the outcomes of all seeds; the costs that count are those of the first
 * @param story why the first seed that failed did so; null where none did, or nobody could tell
 * @param replayOptions if the runs were varied by seed, the options that replay the first failing one
 */
@JsonPropertyOrder({"stage", "file", "verdict", "seeds", "ops", "msgs_per_op", "anomalies"}) // what is read first
public record StageResult(
        String stage,
        String file,
        @JsonIgnore List<List<Outcome>> runs,
        Explanation story,
        double wallS,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> replayOptions)
        implements Result {
    private static final int LOG_ENTRIES = 3;

    public record Messages(double all, double servers) {}

    public record Latencies(double p50, double p95, double p99, double max) {}

    public record Found(String type, long count, String text, boolean fails, long seed) {}

    public StageResult(String stage, String file, List<List<Outcome>> runs, double wallSeconds) {
        this(stage, file, runs, null, wallSeconds, List.of());
    }

    /** This result, explained. */
    public StageResult with(Explanation story) {
        return new StageResult(stage, file, runs, story, wallS, replayOptions);
    }

    public StageResult replayedWith(List<String> options) {
        return new StageResult(stage, file, runs, story, wallS, options);
    }

    /** This result, in which {@code anomaly} is to be said as well of one of its outcomes. */
    public StageResult with(Outcome outcome, Anomaly anomaly) {
        var amended = runs.stream()
                .map(run -> run.stream()
                        .map(one -> one == outcome ? one.with(anomaly) : one)
                        .toList())
                .toList();
        return new StageResult(stage, file, amended, story, wallS, replayOptions);
    }

    private Stream<Outcome> outcomes() {
        return runs.stream().flatMap(List::stream);
    }

    private Stream<Outcome> outcomes(Verdict verdict) {
        return outcomes().filter(outcome -> outcome.verdict() == verdict);
    }

    @Override
    public boolean failed() {
        return outcomes(Verdict.FAIL).findAny().isPresent();
    }

    /** A run of which no seed shows anything leaves the stage unproved, whatever the others show. */
    @Override
    public boolean showsNothing() {
        return !failed()
                && runs.stream().anyMatch(run -> run.stream().allMatch(one -> one.verdict() == Verdict.VACUOUS));
    }

    @JsonProperty
    public String verdict() {
        return failed() ? "fail" : showsNothing() ? "vacuous" : "pass";
    }

    /** How many were run. */
    @JsonProperty
    public long seeds() {
        return outcomes().mapToLong(Outcome::seed).distinct().count();
    }

    /** The seeds that were run, in ascending order. There may be gaps: see {@link bench.run.DefaultSeeds}. */
    @JsonProperty
    public List<Long> seedsRun() {
        return outcomes().map(Outcome::seed).distinct().sorted().toList();
    }

    /** How many of them showed nothing in some run and failed in none. */
    @JsonProperty
    public long vacuousSeeds() {
        return vacuousOutcomes().mapToLong(Outcome::seed).distinct().count();
    }

    /** Of seeds that did not fail in another run: those have shown something. */
    private Stream<Outcome> vacuousOutcomes() {
        var failing = outcomes(Verdict.FAIL).map(Outcome::seed).collect(Collectors.toSet());
        return outcomes(Verdict.VACUOUS).filter(outcome -> !failing.contains(outcome.seed()));
    }

    /** Why the first of them did so. */
    @JsonProperty
    public String vacuous() {
        return vacuousOutcomes()
                .findFirst()
                .map(outcome -> outcome.opinion().vacuous())
                .orElse(null);
    }

    /** Those of the first run that has any and did not fail: of one that did, there is more to say. */
    @JsonProperty
    public List<String> remarks() {
        return outcomes()
                .filter(outcome -> outcome.verdict() != Verdict.FAIL
                        && !outcome.opinion().remarks().isEmpty())
                .limit(1)
                .flatMap(outcome ->
                        outcome.opinion().remarks().stream().map(remark -> "in seed " + outcome.seed() + ", " + remark))
                .toList();
    }

    /** The least seed that failed. */
    @JsonProperty
    public Long firstFailingSeed() {
        return outcomes(Verdict.FAIL)
                .map(Outcome::seed)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /** Operations invoked, over all seeds and runs. */
    @JsonProperty
    public long ops() {
        return sum(outcomes(), Stats::invocations);
    }

    /** Of them, those answered with ok. */
    @JsonProperty
    public Double okFraction() {
        return ops() == 0 ? null : Double.valueOf((double) sum(outcomes(), Stats::oks) / ops());
    }

    /** Of the run that has limits, where there is one. */
    @JsonProperty
    public Messages msgsPerOp() {
        var first = runs.getFirst();
        double ops = sum(first.stream(), Stats::invocations);
        if (ops == 0 || !hasMessageCounts()) return null;
        return new Messages(
                sum(first.stream(), Stats::allMessages) / ops, sum(first.stream(), Stats::serverMessages) / ops);
    }

    /** Of the server messages, how many the busiest node sent or got: where this is most of them, it is a hot spot. */
    @JsonProperty
    public Double busiestNodeMsgsPerOp() {
        double ops = sum(runs.getFirst().stream(), Stats::invocations);
        return ops == 0 || !hasMessageCounts()
                ? null
                : Double.valueOf(sum(runs.getFirst().stream(), Stats::busiestNodeMessages) / ops);
    }

    /** The judge cannot count the messages of servers that have their own network. */
    private boolean hasMessageCounts() {
        return sum(outcomes(), Stats::allMessages) > 0;
    }

    private static long sum(Stream<Outcome> outcomes, ToLongFunction<Stats> number) {
        return outcomes.map(Outcome::stats).mapToLong(number).sum();
    }

    /** Over the seeds the mean of the quantiles, but the greatest maximum. */
    @JsonProperty
    public Latencies stableLatencyMs() {
        var known = known(runs.getFirst().stream(), Findings::stableLatencyMillis);
        if (known.isEmpty()) return null;
        return new Latencies(
                mean(known, Quantiles::p50),
                mean(known, Quantiles::p95),
                mean(known, Quantiles::p99),
                known.stream().mapToDouble(Quantiles::max).max().orElseThrow());
    }

    private static double mean(List<Quantiles> known, ToDoubleFunction<Quantiles> quantile) {
        return known.stream().mapToDouble(quantile).average().orElseThrow();
    }

    /** The greatest over the seeds. */
    @JsonProperty
    public Double worstLagMs() {
        return known(runs.getFirst().stream(), Findings::worstLagMillis).stream()
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    /** What all seeds together say of consistency models. */
    @JsonProperty
    public Models consistency() {
        var phenomena = known(outcomes(), Findings::phenomena);
        if (phenomena.isEmpty()) return null;
        return ConsistencyModels.leftBy(union(phenomena), union(known(outcomes(), Findings::undecided)));
    }

    private static Set<String> union(List<Set<String>> sets) {
        return sets.stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    private static <T> List<T> known(Stream<Outcome> outcomes, Function<Findings, T> finding) {
        return outcomes.map(outcome -> finding.apply(outcome.opinion().findings()))
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * Those of all seeds, by type and whether they fail the run, those that do first. What fails one seed and is a warning of
     * another stands twice, so that each keeps its own text and seed.
     */
    @JsonProperty
    public List<Found> anomalies() {
        record Kind(String type, boolean fails) {}
        Map<Kind, Found> byKind = new LinkedHashMap<>();
        outcomes()
                .forEach(outcome -> outcome.anomalies().forEach(anomaly -> {
                    boolean fails = anomaly.severity() == Anomaly.Severity.FAILS;
                    byKind.merge(
                            new Kind(anomaly.type(), fails),
                            new Found(
                                    anomaly.type(),
                                    anomaly.count(),
                                    Excerpt.kept(anomaly.text()),
                                    fails,
                                    outcome.seed()),
                            (a, b) -> new Found(a.type, a.count + b.count, a.text, a.fails, a.seed));
                }));
        return byKind.values().stream()
                .sorted(Comparator.comparing(anomaly -> !anomaly.fails))
                .toList();
    }

    /** Whether the stage failed only for violations that Maelstrom does not detect. */
    @JsonProperty
    public boolean missedByMaelstrom() {
        return StrictnessNote.failsOnlyHere(allAnomalies());
    }

    /** Says when {@code --official} or {@code --strict} would change the verdict. */
    public Optional<String> strictnessNote() {
        return StrictnessNote.of(verdict(), allAnomalies(), "Maelstrom");
    }

    private List<Anomaly> allAnomalies() {
        return outcomes().flatMap(outcome -> outcome.anomalies().stream()).toList();
    }

    /** A few different entries that the nodes of the first failing run wrote to their logs. */
    @JsonProperty
    public List<String> log() {
        return outcomes(Verdict.FAIL)
                .limit(1)
                .flatMap(outcome -> LogExcerpt.of(outcome, LOG_ENTRIES).stream())
                .map(Excerpt::kept)
                .toList();
    }
}
