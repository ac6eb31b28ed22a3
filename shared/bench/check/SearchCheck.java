package bench.check;

import bench.checker.Anomaly;
import bench.plan.Mode;
import bench.plan.Phase;
import bench.plan.RunKind;
import bench.plan.SeedChoice;
import bench.run.Failure;
import bench.run.RunOptions;
import bench.run.Simulation;
import bench.run.Trial;
import bench.search.Limit;
import bench.search.Search;
import bench.source.Nodes;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import sim.fault.Fault;

/**
 * A check that explores the orders of events in small runs, instead of sampling seeds.
 *
 * @param flaws the anomalies of the source, and the notes of one official run
 * @param result holds the failure that the search found, or else that official run
 */
public record SearchCheck(Search.Result search, List<Anomaly> flaws, CheckResult result) {
    public static final String SCHEDULE = "--schedule";
    public static final long DEFAULT_RUNS = 50_000;

    /** Searches for a time, or else for {@value #DEFAULT_RUNS} runs. The subject must be simulated. */
    public static SearchCheck run(CheckRequest request, Optional<Duration> time, Monitor monitor) {
        Trial trial = request.trials().getFirst();
        long firstSeed = Plan.of(request.with(Mode.OFFICIAL))
                .batches()
                .getFirst()
                .seeds()
                .getFirst();
        // An official run checks determinism, because two runs as small as a search's often agree by luck.
        CheckRequest oneRun = CheckRequest.of(
                        request.subject(), List.of(trial), request.options().words())
                .with(Mode.OFFICIAL)
                .with(SeedChoice.only(firstSeed));
        Monitor withoutProgress = Monitor.silent();
        monitor.whenStopped(withoutProgress::stop);
        CheckResult official = Checks.run(Plan.of(oneRun), withoutProgress);
        List<Anomaly> flaws = official.anomalies().stream()
                .filter(anomaly -> Simulation.isOfTheSource(anomaly) || anomaly.severity() == Anomaly.Severity.WARNS)
                .toList();

        long startNanos = System.nanoTime();
        Nodes nodes = request.subject().simulator().orElseThrow().nodes();
        long scriptSeed = request.seeds() instanceof SeedChoice.Listed ? firstSeed : 1;
        LongConsumer progress = monitor.begin(Phase.SEARCH, time.isPresent() ? Monitor.UNKNOWN : DEFAULT_RUNS);
        Limit limit = time.map(Limit::ofTime).orElse(Limit.ofRuns(DEFAULT_RUNS));
        var search = new Search(new Search.Subject(nodes, trial, faults(request), scriptSeed), limit, progress::accept);
        monitor.whenStopped(search::stop);
        Search.Result found = search.run();
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        List<List<Run>> runs = found.failure()
                .map(failure -> List.of(List.of(asRun(failure, request))))
                .orElse(official.series());
        var result =
                new CheckResult(request, runs, Reach.NONE, List.of(), elapsed, monitor.isStopped(), Optional.empty());
        return new SearchCheck(result.isCutShort() ? found.vacuous(CheckResult.INTERRUPTED) : found, flaws, result);
    }

    private static Run asRun(Failure failure, CheckRequest request) {
        String schedule = failure.trial().schedule().orElseThrow().toString();
        RunOptions options = request.options().followedBy(List.of(SCHEDULE, schedule));
        return new Run(
                Phase.SEARCH, RunKind.OFFICIAL, true, failure.trial(), options, failure.outcome(), Optional.empty());
    }

    /** Returns the faults that the user asked for, or else all that the stage must survive. */
    private static Set<Fault> faults(CheckRequest request) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        request.trials().forEach(trial -> faults.addAll(trial.options().faults()));
        if (faults.isEmpty()) {
            request.target().stage().ifPresent(stage -> faults.addAll(stage.faultsToSurvive()));
        }
        if (request.trials().stream().anyMatch(trial -> trial.options().partition())) {
            faults.add(Fault.PARTITION);
        }
        return faults;
    }
}
