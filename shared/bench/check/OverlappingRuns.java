package bench.check;

import bench.checker.Anomaly;
import bench.checker.Anomaly.Severity;
import bench.run.Outcome;
import bench.run.ShortRuns;
import bench.run.Strictness;
import bench.run.Trial;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Small runs in which several clients keep each node busy, for a stage whose official run gives each node one client.
 * They find races between two requests at one node. The official run cannot show those, so they are warnings.
 */
record OverlappingRuns(CheckRequest request, int clientsPerNode) implements RunSeries {
    /** They follow those of the other small runs, so that a seed names one run. */
    private static final List<Long> SEEDS =
            SeedChoice.range(SmallRuns.RUNS + 1, SmallRuns.RUNS + 8).seeds();

    private static final int CLIENTS_PER_NODE = 4;

    /** Requests come faster than a node gets a reply from a service. */
    private static final int RATE = 1000;

    private static final int MORE_OPERATIONS_PER_SEED = 20;
    private static final String WHY_A_WARNING =
            "\nRequests overlapped at one node. The official run gives each node one client,"
                    + " so a plain check only warns about this.";

    OverlappingRuns(CheckRequest request) {
        this(request, CLIENTS_PER_NODE);
    }

    static boolean hasOneClientPerNode(Trial trial) {
        return trial.options().concurrency() <= trial.options().nodeCount();
    }

    /** A stage with {@link ContendedRuns} gets those again with overlapping requests, on the seeds after theirs. */
    List<Long> seeds() {
        List<Long> contended = new ContendedRuns(request).seeds();
        return Stream.concat(SEEDS.stream(), contended.stream().map(seed -> seed + contended.size()))
                .toList();
    }

    @Override
    public Trial trial(long seed) {
        return request.target().trials(options(seed)).getFirst();
    }

    @Override
    public List<String> options(long seed) {
        if (seed >= ContendedRuns.FIRST_SEED) {
            var words = new ArrayList<>(new ContendedRuns(request).options(seed));
            words.addAll(List.of("--concurrency", clientsPerNode + "n"));
            return words;
        }
        double operations = MORE_OPERATIONS_PER_SEED * (seed - SmallRuns.RUNS);
        var values = new LinkedHashMap<String, String>();
        values.put("--concurrency", clientsPerNode + "n");
        values.put("--rate", Integer.toString(RATE));
        values.put("--time-limit", Double.toString(operations / RATE));
        return SmallRuns.overriding(request.options(), values);
    }

    @Override
    public Optional<RunSeries> control() {
        return Optional.of(new OverlappingRuns(request, 1));
    }

    @Override
    public Outcome narrow(Outcome outcome) {
        Outcome safety = ShortRuns.safetyOnly(outcome);
        return safety.withOnly(safety.anomalies().stream()
                .filter(anomaly -> anomaly.severity() == Severity.FAILS)
                .toList());
    }

    /** Selects the last run, because a failure ends the series. */
    @Override
    public List<Run> select(List<Run> runs) {
        Run last = runs.getLast();
        if (hasOneClientPerNode(last.trial())) {
            return List.of(last);
        }
        Strictness strictness = request.strictness();
        List<Anomaly> anomalies = last.outcome().anomalies().stream()
                .map(found -> new Anomaly(
                        found.type(), found.count(), found.text() + WHY_A_WARNING, Severity.WARNS, found.evidence()))
                .map(strictness::apply)
                .toList();
        return List.of(last.with(last.outcome().withOnly(anomalies)));
    }
}
