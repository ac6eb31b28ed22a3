package tools.score;

import bench.check.NodeCheck;
import bench.check.SeedPlan;
import bench.check.Target;
import bench.checker.Anomaly;
import bench.checker.Anomaly.Severity;
import bench.run.DefaultSeeds;
import bench.run.Outcome;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.util.List;
import java.util.Locale;

/**
 * Runs trials with the same seeds as {@code check}.
 *
 * @param whenOneIsDone called after each run, from any thread
 */
record Sampling(Runnable whenOneIsDone) {
    /** Compiles an entrant. Its determinism is left to {@code check}. */
    static NodeCheck compile(NodeSource source) throws SourceProblem {
        return NodeCheck.simulated(Target.of(source.file()), source, List.of()).withoutFirstSeedChecks();
    }

    List<Outcome> run(NodeCheck nodes, Trial trial, int seeds) {
        return run(nodes, trial, SeedPlan.forMeasuring(DefaultSeeds.first(seeds, List.of(trial))));
    }

    /** What all seeds come to together: none is run after one that has failed. */
    Verdict verdict(NodeCheck nodes, Trial trial, int seeds) {
        var plan = new SeedPlan(DefaultSeeds.first(seeds, List.of(trial)), true, SeedPlan.Histories.NONE);
        return verdict(run(nodes, trial, plan));
    }

    private List<Outcome> run(NodeCheck nodes, Trial trial, SeedPlan plan) {
        return nodes.with(List.of(trial)).run(plan, whenOneIsDone).runs().getFirst();
    }

    /** A seed that shows nothing leaves the verdict to the others. */
    static Verdict verdict(List<Outcome> outcomes) {
        var verdicts = outcomes.stream().map(Outcome::verdict).toList();
        if (verdicts.contains(Verdict.FAIL)) return Verdict.FAIL;
        return verdicts.contains(Verdict.PASS) ? Verdict.PASS : Verdict.VACUOUS;
    }

    static String word(Verdict verdict) {
        return verdict.name().toLowerCase(Locale.ROOT);
    }

    /** The first anomaly that fails a run, or one that warns; empty where there is none. */
    static String problem(List<Outcome> outcomes) {
        var anomalies = outcomes.stream()
                .flatMap(outcome -> outcome.anomalies().stream())
                .toList();
        return anomalies.stream()
                .filter(anomaly -> anomaly.severity() == Severity.FAILS)
                .findFirst()
                .map(Anomaly::type)
                .or(() -> anomalies.stream().findFirst().map(anomaly -> "warned: " + anomaly.type()))
                .orElse("");
    }

    static String verdictCell(String verdict, String problem) {
        return problem.isEmpty() ? verdict : verdict + " (" + problem + ")";
    }
}
