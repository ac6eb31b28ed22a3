package bench.score;

import bench.run.Durability;
import bench.run.Outcome;
import bench.run.Stage;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import bench.workload.Options;
import bench.world.faults.Fault;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Measures answers on the same seeds.
 *
 * @param seeds how many of each of the stage's runs
 * @param faultSeeds how many of a run under each fault; a fifth as many of a long one
 * @param whenOneIsDone called after each run, from any thread
 */
public record Scoring(int seeds, int faultSeeds, Runnable whenOneIsDone) {
    /** In so many operations a fault has found what it can find more often than in a short run. */
    private static final double LONG_RUN_OPS = 10_000;

    /** How many runs an answer takes. */
    public int runs(Stage stage) {
        return stage.runs().size() * seeds
                + Fault.values().length * faultSeeds(first(stage).options());
    }

    private static Trial first(Stage stage) {
        return stage.runs().getFirst().with(List.of());
    }

    private int faultSeeds(Options options) {
        double ops = options.rate() * options.timeLimit().toSeconds();
        return ops > LONG_RUN_OPS ? Math.ceilDiv(faultSeeds, 5) : faultSeeds;
    }

    /** @throws SourceProblem where an answer does not compile */
    public List<Row> score(Stage stage, List<Entrant> entrants) throws SourceProblem {
        var rows = new ArrayList<Row>();
        for (var entrant : entrants) rows.add(measure(stage, entrant));
        return Front.mark(rows);
    }

    private Row measure(Stage stage, Entrant entrant) throws SourceProblem {
        var source = NodeSource.read(entrant.file());
        var nodes = source.load();
        var sampling = new Sampling(whenOneIsDone);
        var runs = new ArrayList<List<Outcome>>();
        for (var run : stage.runs()) runs.add(sampling.run(nodes, run.with(List.of()), seeds));
        var underFaults = underFaults(stage, nodes, sampling, Sampling.verdict(runs.getLast()));
        var verdict =
                runs.stream().map(Sampling::verdict).max(Verdict::compareTo).orElseThrow();
        var problem = Sampling.problem(runs.stream().flatMap(List::stream).toList());
        return new Row(
                entrant.name(),
                entrant.idea(),
                entrant.source(),
                Sampling.word(verdict),
                verdict == Verdict.PASS && problem.isEmpty() ? entrant.knownProblem() : problem,
                Cost.of(runs.getFirst()),
                underFaults.get(Verdict.PASS),
                underFaults.get(Verdict.FAIL),
                underFaults.get(Verdict.VACUOUS),
                Durability.of(nodes, first(stage).options()).orElse(null),
                CodeLines.in(source),
                Bound.serverMessagesPerOp(first(stage).options(), first(stage).limits()),
                false);
    }

    /**
     * What an answer comes to under which faults, each beside those of the stage's last run, which has cuts if any has.
     *
     * @param ofLastRun where its partitions fail the answer, it does not count that the shorter ones of the fault do not
     */
    private Map<Verdict, List<String>> underFaults(Stage stage, Nodes nodes, Sampling sampling, Verdict ofLastRun) {
        boolean hasCuts = stage.runs().getLast().with(List.of()).options().partition();
        var faults = new EnumMap<Verdict, List<String>>(Verdict.class);
        for (var verdict : Verdict.values()) faults.put(verdict, new ArrayList<>());
        for (var fault : Fault.values()) {
            var trial = stage.runs().getLast().with(List.of("--faults", fault.word()));
            var verdict = sampling.verdict(nodes, trial, faultSeeds(trial.options()));
            boolean failsByCuts = fault == Fault.PARTITION && hasCuts && ofLastRun == Verdict.FAIL;
            faults.get(failsByCuts ? Verdict.FAIL : verdict).add(fault.word());
        }
        return faults;
    }
}
