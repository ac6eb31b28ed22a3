package score;

import bench.check.CheckRequest;
import bench.check.CheckResult;
import bench.check.Checks;
import bench.check.Monitor;
import bench.check.Plan;
import bench.check.Subject;
import bench.plan.SeedChoice;
import bench.report.Excerpt;
import bench.report.Table;
import bench.run.Trial;
import java.io.PrintWriter;
import java.util.List;

/** Makes the runs of a measurement under a progress bar, until it is stopped. */
public final class Runs {
    private static final int MAX_LABEL_LENGTH = 32;

    /** The measurement under way was stopped, and has no result. */
    public static final class Stopped extends RuntimeException {
        private static final long serialVersionUID = 1;

        Stopped() {
            super("Interrupted. The measurements that had finished are kept.", null, false, false);
        }
    }

    private final Table bars;
    private volatile Table.Progress bar = Table.Progress.HIDDEN;
    private final Monitor monitor = Monitor.counting(() -> bar.step());

    public Runs(PrintWriter out) {
        this.bars = new Table(out, List.of());
    }

    /** Makes the measurement under way, and every later one, throw {@link Stopped}. Any thread may call it. */
    public void stop() {
        monitor.stop();
    }

    /** Shows a bar for the next {@code count} runs, which the caller must close. */
    Table.Progress begin(String label, int count) {
        String shown = Excerpt.escaped(label);
        bar = bars.progress(shown.substring(Math.max(0, shown.length() - MAX_LABEL_LENGTH)), count);
        return bar;
    }

    static CheckRequest request(Subject subject, Trial trial, int seeds) {
        return CheckRequest.exactly(subject, List.of(trial), new SeedChoice.First(seeds));
    }

    /** Asks for the first {@code seeds} seeds, without the first {@code done}. */
    static CheckRequest request(Subject subject, Trial trial, int done, int seeds) {
        CheckRequest all = request(subject, trial, seeds);
        List<Long> planned = Plan.of(all).batches().getFirst().seeds();
        return all.with(new SeedChoice.Listed(planned.subList(done, seeds)));
    }

    static int count(Plan plan) {
        return plan.batches().stream().mapToInt(batch -> batch.seeds().size()).sum();
    }

    CheckResult runUnderBar(String label, CheckRequest request) {
        Plan plan = Plan.of(request);
        try (var _ = begin(label, count(plan))) {
            return run(plan);
        }
    }

    CheckResult run(CheckRequest request) {
        return run(Plan.of(request));
    }

    CheckResult run(Plan plan) {
        CheckResult result = Checks.run(plan, monitor);
        if (result.isInterrupted()) {
            throw new Stopped();
        }
        return result;
    }
}
