package bench.check;

import bench.checker.AnomalyTrait;
import bench.explain.Investigation;
import bench.explain.Investigation.Found;
import bench.explain.WireInvestigation;
import bench.explain.experiment.Replays;
import bench.plan.Phase;
import bench.run.Failure;
import bench.run.Simulation;
import bench.shrink.Shrinker;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import bench.support.LastWords;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Explains a failed check: by shrinking and replaying a simulated run, or from the recorded messages of processes. */
public final class Explanations {
    /** The time that an explanation gets after a stop. The rest is for writing the results. */
    private static final long GRACE_SECONDS = LastWords.LONGEST_SECONDS - 3;

    private Explanations() {}

    /**
     * Returns the result with the explanation of its first failure. It has none if there is an {@linkplain
     * CheckResult#obstacle obstacle}, or if the monitor stopped the work too early. If the failure does not repeat, its
     * run gains the anomaly {@code not deterministic}, which is such an obstacle.
     */
    public static CheckResult of(CheckResult result, Monitor monitor) throws SourceProblem {
        if (result.firstFailure().isEmpty() || result.obstacle().isPresent()) {
            return result;
        }
        Run run = result.firstFailure().get();
        try {
            return new CheckResult(
                    result.request(),
                    result.series(),
                    result.reach(),
                    result.remarks(),
                    result.elapsed(),
                    result.isInterrupted(),
                    investigate(result, run, monitor));
        } catch (Investigation.Unrepeatable _) {
            Nodes nodes = result.request().subject().simulator().orElseThrow().nodes();
            return result.replacing(run, run.outcome().with(Simulation.notDeterministic("outcomes", nodes)));
        }
    }

    /** Returns the smallest failure for a user to step through. The explanation of a stuck cluster has not shrunk it. */
    public static Optional<Failure> shrunkFailure(CheckResult result) {
        boolean isWhole = result.explanation()
                .filter(found -> found.explanation().shrunk() == null)
                .isPresent();
        return result.smallestFailure().map(failure -> {
            String anomaly = failure.outcome().gravest().type();
            if (!isWhole || !AnomalyTrait.STALL.appliesTo(anomaly)) {
                return failure;
            }
            SimulatedRunner runner = result.request().subject().simulator().orElseThrow();
            var replays = new Replays(runner.source(), runner.nodes(), () -> {});
            return new Shrinker(replays::run, anomaly, failure).shrink();
        });
    }

    private static Optional<Found> investigate(CheckResult result, Run run, Monitor monitor) throws SourceProblem {
        String name = result.request().target().name();
        String replay = result.replay(run);
        LongConsumer progress = monitor.begin(Phase.EXPLANATION, Monitor.UNKNOWN);
        if (result.request().subject().runner() instanceof SimulatedRunner(NodeSource source, Nodes nodes)) {
            var investigation = new Investigation(source, nodes, () -> progress.accept(1));
            monitor.whenStopped(investigation::stop);
            return unlessAbandoned(() -> investigation.investigate(name, run.asFailure(), replay), monitor);
        }
        return unlessAbandoned(
                () -> Optional.of(WireInvestigation.investigate(name, run.asFailure(), replay)), monitor);
    }

    /** Returns or throws what {@code work} does, but waits only a few seconds for it after a stop. */
    private static Optional<Found> unlessAbandoned(Callable<Optional<Found>> work, Monitor monitor)
            throws SourceProblem {
        var result = new CompletableFuture<Optional<Found>>();
        monitor.whenStopped(() -> result.completeOnTimeout(Optional.empty(), GRACE_SECONDS, TimeUnit.SECONDS));
        Thread.ofPlatform().daemon().name("investigation").start(() -> {
            try {
                result.complete(work.call());
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        try {
            return result.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case SourceProblem problem -> throw problem;
                case RuntimeException problem -> throw problem;
                case Error problem -> throw problem;
                default -> throw e;
            }
        }
    }
}
