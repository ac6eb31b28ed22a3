package bench.run;

import bench.checker.Anomaly;
import bench.checker.Findings;
import bench.steps.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import node.Node;
import sim.engine.Engine;
import sim.engine.VirtualTime;
import sim.event.Trace;

/**
 * A simulated run that may have been stopped before its end. Up to there it is the same as {@link Simulation#run}'s.
 *
 * @param outcome if the run was stopped, no checker has seen it, and its only anomalies are the nodes' own failures
 *     and a broken step rule
 * @param originNanos the time on the trace's clock at which the history's clock starts
 * @param setUpNanos the time on the history's clock at which the nodes were set up. Faults count from there.
 * @param endNanos the time on the history's clock at which the run ended
 */
public record Preview(Outcome outcome, long originNanos, long setUpNanos, long endNanos, boolean wasStopped) {
    /**
     * Sets the nodes up, and then runs until the deadline at most. Times count from the end of set-up.
     *
     * @param stopsAt is asked after each instant whether to stop earlier
     */
    public static Preview run(
            Supplier<? extends Node> nodes,
            Trial trial,
            long seed,
            Trace trace,
            Duration deadline,
            LongPredicate stopsAt) {
        Engine engine = Engines.seeded(nodes, trial, seed, trace);
        var run = WorkloadRun.of(engine, trial);
        var time = (VirtualTime) engine.loop();
        Runnable mainPhase = () -> {
            long startNanos = time.nanoTime();
            time.beforeEachStep(() -> {
                boolean isInstantOver = !time.hasStepUntil(time.nanoTime());
                if (engine.incidents().hasFailures() || isInstantOver && stopsAt.test(time.nanoTime() - startNanos)) {
                    time.close();
                } else if (!time.hasStepUntil(startNanos + deadline.toNanos())) {
                    time.skipTo(startNanos + deadline.toNanos());
                    time.close();
                }
                return null;
            });
            run.runOperations(run.startFaults());
        };
        Engines.run(engine, () -> run.run(mainPhase));

        boolean wasStopped = !run.isComplete() && !engine.incidents().hasFailures() && !run.endedAtBrokenRule();
        Outcome outcome = wasStopped ? unjudged(seed, run) : Opinions.outcome(seed, run);
        return new Preview(
                outcome, run.originNanos(), run.setUpNanos(), time.nanoTime() - run.originNanos(), wasStopped);
    }

    private static Outcome unjudged(long seed, WorkloadRun<?> run) {
        List<Anomaly> anomalies = Stream.concat(
                        run.violation().map(Violation::asAnomaly).map(Anomaly::strict).stream(),
                        run.malformed().stream())
                .toList();
        var opinion = new Opinion(
                Findings.of(anomalies, null),
                anomalies,
                null,
                run.unjudgedSteps().stream().toList());
        var stats = new Outcome.Stats(0, 0, 0, 0, 0, 0);
        return new Outcome(seed, run.history(), opinion, stats, run.log(), Optional.empty(), run.appliedFaults());
    }
}
