package score;

import bench.check.StopRule;
import bench.check.Subject;
import bench.checker.Anomaly;
import bench.run.Durability;
import bench.run.Excuse;
import bench.run.Proof;
import bench.run.RunOptions;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.workload.Options;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sim.fault.Fault;

/**
 * Measures nodes on the same seeds.
 *
 * @param seeds the number of seeds for each of the stage's runs
 * @param faultSeeds the number of seeds under each fault; a long run gets a fifth as many
 * @param isQuick whether runs under faults are fewer and smaller, and are skipped for a node that fails anyway
 */
public record Scoring(int seeds, int faultSeeds, boolean isQuick) {
    /** The method of the chapters' tables. */
    public static final Scoring QUICK = new Scoring(3, 10, true);

    /** A run with more operations gives a fault more chances, so it needs fewer seeds. */
    private static final double LONG_RUN_OPS = 10_000;

    /** Operations times nodes in a quick run under a fault. The time that a run takes grows with both. */
    private static final double QUICK_RUN_SIZE = 8_000;

    /** The sizes of all quick runs under one fault, summed: two seeds of a large run, and more of a small one. */
    private static final double QUICK_FAULT_BUDGET = 2 * QUICK_RUN_SIZE;

    /** A majority hides what one node forgets, unless crashes follow each other closely. */
    private static final List<String> FREQUENT_CRASHES =
            List.of("--nemesis", "kill,partition", "--nemesis-interval", "0.2", "--time-limit", "10", "--rate", "20");

    /** Without a latency, a crash hardly ever falls between two writes to a store. */
    private static final RunOptions SLOW_WRITES = RunOptions.parse("--latency 5 --rate 200 --time-limit 10");

    /** @throws Runs.Stopped if {@code runs} is stopped */
    public Row measure(Entrant entrant, Subject subject, Runs runs) throws SourceProblem {
        Trial first = Judged.trials(entrant).getFirst();
        boolean isSimulated = subject.simulator().isPresent();
        int faultRuns = isSimulated ? Fault.STANDARD.size() * faultSeeds(first.options()) : 0;
        Judged.Request request = Judged.Request.of(entrant, subject);
        try (var _ = runs.begin(entrant.name(), request.runCount(seeds) + faultRuns)) {
            Judged judged = request.run(seeds, runs);
            boolean triesFaults = isSimulated && !(isQuick && judged.verdict() == Verdict.FAIL);
            Map<Fault, Verdict> faults = triesFaults ? underFaults(entrant, subject, judged, runs) : Map.of();
            Entrant.Header header = entrant.header().orElse(Entrant.Header.NONE);
            boolean looksCorrect =
                    judged.verdict() == Verdict.PASS && judged.problem().isEmpty();
            String problem = looksCorrect ? header.knownProblem() : judged.problem();
            Samples samples = Samples.of(judged.measured());
            var row = new Row(
                    entrant.name(),
                    header.idea(),
                    header.source(),
                    judged.verdict().word(),
                    problem,
                    entrant.isUsers() ? "" : header.flawOr(problem),
                    Cost.of(samples),
                    faultsWith(Verdict.PASS, faults),
                    faultsWith(Verdict.FAIL, faults),
                    faultsWith(Verdict.VACUOUS, faults),
                    Map.of(),
                    subject.simulator()
                            .flatMap(simulator -> Durability.of(simulator.nodes(), first))
                            .orElse(null),
                    entrant.isSource() ? CodeLines.in(NodeSource.read(entrant.file())) : 0,
                    Bound.serverMessagesPerOp(first.options(), first.limits()),
                    false,
                    Origin.of(entrant, !isSimulated, samples));
            return withKnownFailures(withDurabilityConfirmed(row, entrant, subject, runs), entrant);
        }
    }

    private Row withDurabilityConfirmed(Row row, Entrant entrant, Subject subject, Runs runs) {
        if (row.durabilityRank() > 0 && losesWrites(Fault.CRASH, entrant, subject, runs)) {
            return row.with(Durability.NONE);
        }
        if (row.durability() == Durability.ALL_CRASH && losesWrites(Fault.POWER_LOSS, entrant, subject, runs)) {
            return row.with(Durability.ONE_CRASH);
        }
        return row;
    }

    /** A reply that is only late says nothing about durability. */
    private boolean losesWrites(Fault fault, Entrant entrant, Subject subject, Runs runs) {
        Trial trial =
                lastRun(entrant, SLOW_WRITES.with("--faults " + fault.word()).words());
        return runs.run(Runs.request(subject, trial, faultSeeds(trial.options()))).anomalies().stream()
                .anyMatch(anomaly -> anomaly.severity() == Anomaly.Severity.FAILS && Proof.OVERLAP.proves(anomaly));
    }

    /**
     * Random faults can miss what the header's runs or the experiment on durability have shown. Only the consistency
     * models of transactions allow a store to forget a write.
     */
    static Row withKnownFailures(Row row, Entrant entrant) {
        var faults = new HashSet<>(entrant.header().orElse(Entrant.Header.NONE).brokenBy());
        boolean mayForget =
                Judged.trials(entrant).getFirst().options().workload().startsWith("txn");
        if (row.durability() == Durability.NONE && !mayForget) {
            faults.add(Fault.CRASH);
        }
        return entrant.isUsers() && faults.isEmpty() ? row : row.knownToFailUnder(faults);
    }

    private static List<String> faultsWith(Verdict verdict, Map<Fault, Verdict> faults) {
        return Fault.STANDARD.stream()
                .filter(fault -> faults.get(fault) == verdict)
                .map(Fault::word)
                .toList();
    }

    private int faultSeeds(Options options) {
        double ops = options.rate() * options.timeLimit().toSeconds();
        if (isQuick) {
            double size = Math.min(ops * options.nodeCount(), QUICK_RUN_SIZE);
            return (int) Math.min(faultSeeds, QUICK_FAULT_BUDGET / size);
        }
        return ops > LONG_RUN_OPS ? Math.ceilDiv(faultSeeds, 5) : faultSeeds;
    }

    /** Adds each fault in turn to the stage's last run, which is the one with partitions if any has them. */
    private Map<Fault, Verdict> underFaults(Entrant entrant, Subject subject, Judged judged, Runs runs) {
        List<String> claimed = entrant.header().orElse(Entrant.Header.NONE).survives();
        var verdicts = new EnumMap<Fault, Verdict>(Fault.class);
        for (Fault fault : Fault.STANDARD) {
            Trial trial = lastRun(entrant, faultOptions(entrant, fault));
            Verdict verdict = verdict(subject, trial, faultSeeds(trial.options()), runs);
            // A quick run can be too small to show a failure that the header expects.
            boolean isSuspected = !claimed.isEmpty() && !claimed.contains(fault.word());
            if (isQuick && isSuspected && isWorthRetrying(verdict, fault, trial)) {
                verdict = verdict(subject, lastRun(entrant, List.of("--faults", fault.word())), faultSeeds, runs);
            }
            verdicts.put(fault, verdict);
        }
        if (entrant.stage().excuse().equals(Optional.of(Excuse.NO_DISK))
                && verdicts.get(Fault.CRASH) != Verdict.FAIL
                && verdict(subject, lastRun(entrant, FREQUENT_CRASHES), 2 * faultSeeds, runs) == Verdict.FAIL) {
            verdicts.put(Fault.CRASH, Verdict.FAIL);
        }
        // The stage's own partitions are longer than the fault's, so failing those counts.
        if (lastRun(entrant, List.of()).options().partition()
                && judged.official().getLast().verdict() == Verdict.FAIL) {
            verdicts.put(Fault.PARTITION, Verdict.FAIL);
        }
        return verdicts;
    }

    private static Verdict verdict(Subject subject, Trial trial, int seeds, Runs runs) {
        return runs.run(Runs.request(subject, trial, seeds).until(StopRule.When.RUN_FAILS))
                .verdict();
    }

    /** With no server messages to hit, a single node or one that uses no service stays vacuous at any rate. */
    private static boolean isWorthRetrying(Verdict verdict, Fault fault, Trial trial) {
        return switch (verdict) {
            case PASS -> true;
            case VACUOUS -> trial.options().nodeCount() > 1 && fault != Fault.SERVICE_TIMEOUT;
            case FAIL -> false;
        };
    }

    static Trial lastRun(Entrant entrant, List<String> options) {
        return entrant.trials(options).getLast();
    }

    /** A quick run lowers the rate and keeps the duration, so that faults last as long as in a full run. */
    List<String> faultOptions(Entrant entrant, Fault fault) {
        List<String> full = List.of("--faults", fault.word());
        Options options = lastRun(entrant, full).options();
        double quickRate =
                QUICK_RUN_SIZE / options.nodeCount() / options.timeLimit().toSeconds();
        if (!isQuick || quickRate >= options.rate()) {
            return full;
        }
        return List.of("--faults", fault.word(), "--rate", String.valueOf(Math.round(quickRate)));
    }
}
