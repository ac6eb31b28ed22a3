package tools.score;

import bench.check.Checks;
import bench.check.Monitor;
import bench.check.Plan;
import bench.check.Subject;
import bench.report.Cost;
import bench.run.Stage;
import bench.source.SourceProblem;
import bench.workload.Options;
import java.time.Duration;
import java.util.ArrayList;

/**
 * Measures how an answer's cost grows.
 *
 * @param seeds how many of each run
 * @param whenOneIsDone called after each run, from any thread
 */
public record Sweeping(int seeds, Runnable whenOneIsDone) {
    /**
     * @throws SourceProblem where the answer does not compile
     * @throws IllegalArgumentException where a value is none of Maelstrom's, or the stage has nothing to sweep
     */
    public Sweeps.OfAnswer measure(Stage stage, Entrant entrant, Sweep sweep) throws SourceProblem {
        var steps = sweep.steps(stage);
        var subject = Subject.simulated(entrant.file());
        boolean isCompared = steps.size() > 1; // then the first row must not pay for all
        if (isCompared) Checks.run(Scoring.request(subject, steps.getFirst().trial(), 1));
        var rows = new ArrayList<Sweeps.Row>();
        for (var step : steps) {
            var cpuBefore = cpu();
            var plan = Plan.of(Scoring.request(subject, step.trial(), seeds));
            var result = Checks.run(plan, Monitor.counting(whenOneIsDone));
            double cpuSeconds = cpu().minus(cpuBefore).toNanos() / 1e9;
            var cost = Cost.of(result.measured());
            rows.add(new Sweeps.Row(
                    step.value(),
                    String.join(" ", step.arguments()),
                    result.verdict().word(),
                    Row.problemOf(result.anomalies()),
                    cost,
                    Bound.serverMessagesPerOp(
                            asServed(step.trial().options(), cost), step.trial().limits()),
                    cpuSeconds));
        }
        return new Sweeps.OfAnswer(stage.id(), entrant.name(), sweep.dimension().word(), rows);
    }

    /** Where clients got less done than was asked for, what cannot be saved is shared by fewer operations. */
    private static Options asServed(Options asked, Cost cost) {
        double rate = Math.min(
                asked.rate(), Math.max(1, cost.okOps()) / (asked.timeLimit().toNanos() / 1e9));
        return asked.scaledTo(asked.nodeCount(), asked.concurrency(), rate, asked.timeLimit());
    }

    /** Of all threads: on a machine that has other things to do it says more than the time that passed. */
    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** How many runs that takes. */
    public int runs(Sweep sweep) {
        return sweep.values().size() * seeds;
    }
}
