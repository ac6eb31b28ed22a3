package testing;

import bench.backend.WireListener;
import bench.checker.Anomaly;
import bench.run.Arguments;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.ProcessRun;
import bench.run.Simulation;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import node.Node;
import sim.event.Event;
import sim.event.Recorder;

/** Single simulated runs, for tests that look at an outcome instead of a whole check. */
public final class Runs {
    private static final int MAX_SEEDS = 20;

    private Runs() {}

    /** Loads a stage's solution, such as {@code 3d}, or a variant, such as {@code 3d-hardened}. */
    public static Nodes solution(String name) {
        Path file = Path.of("challenges", name.contains("-") ? "variants" : "", name + ".java");
        try {
            return NodeSource.read(file).load();
        } catch (SourceProblem e) {
            throw new AssertionError(e);
        }
    }

    public static Outcome simulate(Supplier<Node> nodes, Trial trial, long seed) {
        return new Simulation(nodes, trial, seed).run();
    }

    public static Outcome simulate(Supplier<Node> nodes, Trial trial, long seed, Recorder recorder) {
        return new Simulation(nodes, trial, seed).recordedBy(recorder).run();
    }

    /** @param command starts one node */
    public static Outcome asProcesses(List<String> command, Trial trial, long seed) {
        return ProcessRun.unlessInterrupted(command, trial, seed, WireListener.NONE, Optional.empty())
                .orElseThrow();
    }

    /** Parses options such as {@code -w echo --rate 5}. The trial has no limits. */
    public static Trial trial(String options) {
        return Arguments.trial(options.strip(), List.of());
    }

    public static List<Anomaly> anomalies(Outcome outcome, String type) {
        return outcome.anomalies().stream()
                .filter(anomaly -> anomaly.type().equals(type))
                .toList();
    }

    public static <E extends Event> List<E> events(Outcome outcome, Class<E> type) {
        return outcome.trace().orElseThrow().events().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    public static Failure firstFailure(Supplier<Node> nodes, Trial trial) {
        return LongStream.rangeClosed(1, MAX_SEEDS)
                .mapToObj(seed -> new Failure(trial, simulate(nodes, trial, seed)))
                .filter(failure -> failure.outcome().verdict() == Verdict.FAIL)
                .findFirst()
                .orElseThrow();
    }
}
