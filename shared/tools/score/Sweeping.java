package tools.score;

import bench.check.CheckResult;
import bench.check.Subject;
import bench.report.Cost;
import bench.workload.Options;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Measures how a node's cost grows with an option of the run. */
public record Sweeping(Entrant entrant, Subject subject, Sweep sweep) {
    /** @param afterEachValue receives the sweep as far as it is finished */
    public void measure(int seeds, Runs runs, Consumer<Sweeps.OfAnswer> afterEachValue) {
        List<Sweep.Step> steps = sweep.steps(entrant.stage());
        // Without a warm-up, the first row's CPU time would include the JIT compiler's work for all rows.
        int warmUpRuns = steps.size() > 1 && !subject.runsAsProcesses() ? 1 : 0;
        String name = subject.runsAsProcesses() ? entrant.name() + " (processes)" : entrant.name();
        try (var _ = runs.begin(entrant.name(), warmUpRuns + steps.size() * seeds)) {
            if (warmUpRuns > 0) {
                runs.run(Runs.request(subject, steps.getFirst().trial(), warmUpRuns));
            }
            var rows = new ArrayList<Sweeps.Row>();
            for (Sweep.Step step : steps) {
                rows.add(measure(step, seeds, runs));
                afterEachValue.accept(new Sweeps.OfAnswer(
                        entrant.stage().id(), name, sweep.dimension().word(), null, rows));
            }
        }
    }

    private Sweeps.Row measure(Sweep.Step step, int seeds, Runs runs) {
        Duration cpuBefore = cpu();
        CheckResult result = runs.run(Runs.request(subject, step.trial(), seeds));
        double cpuSeconds = cpu().minus(cpuBefore).toNanos() / 1e9;
        Cost cost = Cost.of(result.measured());
        return new Sweeps.Row(
                BigDecimal.valueOf(step.value()),
                String.join(" ", step.arguments()),
                result.verdict().word(),
                Row.problemOf(result.anomalies()),
                cost,
                Bound.serverMessagesPerOp(
                        asServed(step.trial().options(), cost), step.trial().limits()),
                cpuSeconds);
    }

    /** If clients fell behind the requested rate, fewer operations share the messages that no design can save. */
    private static Options asServed(Options asked, Cost cost) {
        double rate = Math.min(
                asked.rate(), Math.max(1, cost.okOps()) / (asked.timeLimit().toNanos() / 1e9));
        return asked.scaledTo(asked.nodeCount(), asked.concurrency(), rate, asked.timeLimit());
    }

    /** On a busy machine, the CPU time of all threads says more than the elapsed time. */
    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
