package workshop.judge;

import bench.check.CheckResult;
import bench.check.Run;
import bench.check.UnusedHandlers;
import bench.checker.Anomaly;
import bench.plan.Phase;
import bench.report.CheckSummary;
import bench.report.Excerpt;
import bench.report.RunDescription;
import bench.report.RunOrigin;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import score.Samples;

/** Puts the result of an exercise's check into the words and figures that {@code watch} shows. */
final class Judgements {
    private Judgements() {}

    static Judgement of(CheckResult result) {
        return switch (result.verdict()) {
            case PASS -> passed(result);
            case FAIL -> failed(result, result.firstFailure().orElseThrow());
            case VACUOUS -> {
                Outcome outcome = result.firstOfVacuousSeries().orElseThrow().outcome();
                yield new Judgement.Inconclusive(outcome.opinion().vacuous(), log(outcome));
            }
        };
    }

    private static Judgement failed(CheckResult result, Run run) {
        Stream<Judgement.Problem> anomalies = run.outcome().anomalies().stream()
                .sorted(Comparator.comparing(Anomaly::severity))
                .map(Judgements::problem);
        Stream<Judgement.Problem> handlers =
                UnusedHandlers.of(result).stream().map(note -> new Judgement.Problem("unused handler", 1, note, false));
        List<Judgement.Problem> problems = Stream.concat(anomalies, handlers).toList();
        String description =
                RunOrigin.line(result).orElseGet(() -> RunDescription.of(run.trial()) + ", seed " + run.seed());
        boolean hasFlawedSource = run.outcome().anomalies().stream().anyMatch(Simulation::isOfTheSource);
        var seed = new FailedSeed(run.phase(), run.kind(), run.seed(), hasFlawedSource);
        return new Judgement.Failed(seed, description, problems, result.replay(run), log(run.outcome()));
    }

    private static Judgement.Problem problem(Anomaly anomaly) {
        boolean fails = anomaly.severity() == Anomaly.Severity.FAILS;
        return new Judgement.Problem(anomaly.type(), anomaly.count(), Excerpt.shown(anomaly.text()), fails);
    }

    private static Judgement passed(CheckResult result) {
        Stream<String> official = result.series().stream()
                .filter(runs -> runs.getFirst().phase() == Phase.OFFICIAL_RUNS)
                .map(Judgements::describe);
        Stream<String> descriptions = Stream.concat(official, result.reach().line().stream());
        List<Outcome> measured = result.measured();
        CheckSummary summary = CheckSummary.of(result);
        Stream<String> findings = summary.anomalies().stream().map(found -> found.type() + ": " + found.text());
        Stream<String> notes = Stream.concat(findings, summary.remarks().stream())
                .flatMap(note -> ("Note: " + Excerpt.shown(note)).lines());
        return new Judgement.Passed(
                Stream.concat(descriptions, notes).toList(),
                Samples.of(measured),
                result.request().subject().simulator().isPresent(),
                log(measured.getFirst()));
    }

    private static String describe(List<Run> runs) {
        List<Outcome> passed = runs.stream()
                .map(Run::outcome)
                .filter(outcome -> outcome.verdict() == Verdict.PASS)
                .toList();
        long operations = passed.stream()
                .mapToLong(outcome -> outcome.stats().invocations())
                .sum();
        String trial = RunDescription.of(runs.getFirst().trial());
        String text = String.format(Locale.ROOT, "%s: %d seeds, %,d operations", trial, passed.size(), operations);
        int vacuous = runs.size() - passed.size();
        return vacuous == 0 ? text : text + " (and " + vacuous + " vacuous)";
    }

    private static List<String> log(Outcome outcome) {
        return outcome.log().stream()
                .flatMap(entry -> Excerpt.shown(entry).lines())
                .toList();
    }
}
