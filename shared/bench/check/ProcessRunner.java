package bench.check;

import bench.backend.WireListener;
import bench.run.Judge;
import bench.run.Outcome;
import bench.run.ProcessRun;
import bench.run.Simulation;
import bench.run.Trial;
import bench.store.NodeLogs;
import bench.store.ResultsFolder;
import bench.workload.Workload;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import node.Message;

/**
 * Makes runs in which each node is a process, and keeps their logs and histories.
 *
 * @param command the program and its arguments
 * @param hazards warnings about the node's source, if there is one
 * @param folder asked at the start of each run where to keep its files
 * @param listeners gives the listener for the run of a seed
 */
public record ProcessRunner(
        List<String> command,
        List<String> hazards,
        Supplier<Optional<ResultsFolder>> folder,
        LongFunction<WireListener> listeners)
        implements NodeCheck.Runner {

    @Override
    public Optional<Outcome> run(Workload<?> workload, Trial trial, long seed, boolean isFirstSeed) {
        Optional<ResultsFolder> results = folder.get();
        Optional<Outcome> outcome = results.isPresent()
                ? runAndKeep(workload, trial, seed, results.get())
                : run(workload, trial, seed, listeners.apply(seed));
        return outcome.map(judged -> isFirstSeed ? Simulation.withHazards(judged, hazards, trial) : judged);
    }

    private Optional<Outcome> runAndKeep(Workload<?> workload, Trial trial, long seed, ResultsFolder results) {
        try (NodeLogs logs = results.openLogs(trial, seed)) {
            Optional<Outcome> outcome = run(workload, trial, seed, new Both(logs, listeners.apply(seed)));
            outcome.ifPresent(judged -> results.writeHistory(trial, judged));
            return outcome;
        }
    }

    private Optional<Outcome> run(Workload<?> workload, Trial trial, long seed, WireListener listener) {
        return Judge.withinMemory(
                seed, workload, trial, () -> ProcessRun.unlessInterrupted(command, workload, trial, seed, listener));
    }

    private record Both(WireListener first, WireListener second) implements WireListener {
        @Override
        public void logged(String node, String line) {
            first.logged(node, line);
            second.logged(node, line);
        }

        @Override
        public void sent(long id, Message message) {
            first.sent(id, message);
            second.sent(id, message);
        }

        @Override
        public void received(long id, Message message) {
            first.received(id, message);
            second.received(id, message);
        }
    }
}
