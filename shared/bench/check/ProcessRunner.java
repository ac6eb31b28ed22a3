package bench.check;

import bench.backend.WireListener;
import bench.run.OutOfMemory;
import bench.run.Outcome;
import bench.run.ProcessRun;
import bench.run.Simulation;
import bench.run.Trial;
import bench.store.NodeLogs;
import bench.store.ResultsFolder;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import node.Message;

/**
 * Makes runs in which each node is a process, and keeps their logs and histories.
 *
 * @param command the program and its arguments
 * @param hazards notes about the node's source, if there is one
 * @param folder asked at the start of each run where to keep its files
 * @param listeners gives the listener for the run of a seed
 */
public record ProcessRunner(
        List<String> command,
        List<String> hazards,
        Supplier<Optional<ResultsFolder>> folder,
        LongFunction<WireListener> listeners,
        int parallelism,
        int smallRunsAtOnce)
        implements Runner {

    /** Returns a runner without listeners, which makes as many of these runs at a time as the machine can take. */
    public static ProcessRunner of(
            List<String> command, List<String> hazards, Supplier<Optional<ResultsFolder>> folder, List<Trial> trials) {
        int cores = Runtime.getRuntime().availableProcessors();
        return new ProcessRunner(
                command,
                hazards,
                folder,
                _ -> WireListener.NONE,
                SideBySide.runs(trials, cores),
                SideBySide.smallRuns(trials, cores));
    }

    /** Returns a runner for measurements. It makes one run at a time, and records no trace. */
    public static Runner untraced(List<String> command) {
        return (trial, seed, _) -> Optional.of(ProcessRun.untraced(command, trial, seed));
    }

    @Override
    public Optional<Outcome> run(Trial trial, long seed, boolean inspectsNode) {
        return run(trial, seed, inspectsNode, () -> {});
    }

    @Override
    public Optional<Outcome> run(Trial trial, long seed, boolean inspectsNode, Runnable whenUp) {
        return measure(trial, seed, inspectsNode, whenUp, false);
    }

    @Override
    public Optional<Outcome> repeat(Trial trial, long seed, boolean inspectsNode) {
        return measure(trial, seed, inspectsNode, () -> {}, true);
    }

    private Optional<Outcome> measure(Trial trial, long seed, boolean inspectsNode, Runnable whenUp, boolean isRepeat) {
        try (LoadMeter meter = LoadMeter.start()) {
            WireListener listener = new Both(listeners.apply(seed), new EndOfInit(meter, whenUp));
            Optional<DoubleSupplier> waitFactor = isRepeat ? Optional.of(meter::lengthenWait) : Optional.empty();
            Optional<ResultsFolder> results = folder.get();
            Optional<Outcome> outcome = results.isPresent()
                    ? runAndKeep(trial, seed, results.get(), listener, waitFactor)
                    : run(trial, seed, listener, waitFactor);
            Load load = meter.load();
            return outcome.map(judged -> inspectsNode ? Simulation.withHazards(judged, hazards, trial) : judged)
                    .map(judged -> load.isBusy() ? judged.with(load.asNote()) : judged);
        }
    }

    private Optional<Outcome> runAndKeep(
            Trial trial, long seed, ResultsFolder results, WireListener listener, Optional<DoubleSupplier> waitFactor) {
        try (NodeLogs logs = results.openLogs(trial, seed)) {
            Optional<Outcome> outcome = run(trial, seed, new Both(logs, listener), waitFactor);
            outcome.ifPresent(judged -> results.writeHistory(trial, judged));
            return outcome;
        }
    }

    private Optional<Outcome> run(Trial trial, long seed, WireListener listener, Optional<DoubleSupplier> waitFactor) {
        return OutOfMemory.guard(
                seed, trial, () -> ProcessRun.unlessInterrupted(command, trial, seed, listener, waitFactor));
    }

    /** The clients send nothing but {@code init} until every node has replied to it. */
    private record EndOfInit(LoadMeter meter, Runnable whenUp) implements WireListener {
        @Override
        public void sent(long id, Message message) {
            if (message.src().startsWith("c") && !"init".equals(message.type())) {
                meter.nodesAreUp();
                whenUp.run();
            }
        }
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
